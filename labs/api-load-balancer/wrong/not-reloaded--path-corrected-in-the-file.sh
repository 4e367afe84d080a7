# task: three-servers
# HAProxy runs with a check of /livez. The path is then corrected, but only in the file.
remove_backend
append_to_haproxy_config <<'END'
backend kube-apiservers
    option httpchk GET /livez
    default-server check check-ssl verify none inter 500ms fall 2 rise 1
    server cp-1 172.30.0.11:6443
    server cp-2 172.30.0.12:6443
    server cp-3 172.30.0.13:6443
END
reload_haproxy
until [[ $(lab check three-servers) == *other-path* ]]; do sleep 0.5; done
ssh lb-1 'sleep 2; sed -i s,/livez,/readyz, /etc/haproxy/haproxy.cfg'
