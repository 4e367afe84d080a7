# A server that stays up, behind Caddy, which gets the certificate by itself. The name must lead to this machine:
#   HALAB_PUBLIC_ORIGIN=https://course.example.org docker compose -f compose.yaml -f deploy/compose.caddy.yaml up -d
services:
  halab:
    restart: unless-stopped
    # With these two capabilities, each lab runs under a user of its own.
    cap_add: [SETUID, SETGID]
    environment:
      HALAB_PUBLIC_ORIGIN:
      HALAB_LTI_MAX_CLASSES:

  caddy:
    image: docker.io/library/caddy:2
    restart: unless-stopped
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    ports:
      - '80:80'
      - '443:443'
    environment:
      HALAB_PUBLIC_ORIGIN: ${HALAB_PUBLIC_ORIGIN:?set it to an address such as https://course.example.org}
      HALAB_PORT: ${HALAB_PORT:-4321}
    volumes:
      # Compose reads this path from the folder of compose.yaml.
      - ./deploy/Caddyfile:/etc/caddy/Caddyfile:ro,z
      - caddy:/data

volumes:
  # Caddy's certificates.
  caddy:
