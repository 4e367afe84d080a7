# A class in one room, without a domain name. HALAB_LAN is the address of this machine in the learners' network:
#   HALAB_LAN=192.168.1.20 docker compose -f compose.yaml -f deploy/compose.lan.yaml up
services:
  halab:
    # With these two capabilities, each lab runs under a user of its own.
    cap_add: [SETUID, SETGID]
    ports:
      - ${HALAB_LAN:?set it to the address of this machine}:${HALAB_PORT:-4321}:${HALAB_PORT:-4321}
    environment:
      # With this variable, the server has TLS and answers only under this address.
      HALAB_LAN:
