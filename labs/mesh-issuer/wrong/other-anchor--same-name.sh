# task: renewed
# Creates a new trust anchor with the name of the old one, and signs the issuer with it.
openssl req -x509 -days 3650 -subj /CN=root.linkerd.cluster.local \
  -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout ca.key -out ca.crt
install_issuer
