# Adds to compose.yaml what one machine in production needs: TLS by a proxy, mail, and logs of a limited size.
# INSTALL.md of a release (docs/install.md) says how to use it.

# docker compose stops if .env lacks one of these.
x-required:
  - ${DAO_VERSION:?the tag of the images, which docker/setup writes into .env}
  - ${DAO_PUBLIC_URL:?the address of the platform, such as https://vote.example.org}
  - ${DAO_OPERATORS:?the mail address of the first operator}
  - ${DAO_MAIL_FROM:?the address that mails are sent from}
  - ${DAO_SMTP_HOST:?the name of the mail server}

x-logs: &logs
  logging:
    driver: local
    options: {max-size: 10m, max-file: "5"}

services:
  proxy:
    <<: *logs
    image: caddy:2.11
    restart: unless-stopped
    read_only: true
    tmpfs: [/config]
    cap_drop: [ALL]
    cap_add: [NET_BIND_SERVICE]
    security_opt: ["no-new-privileges:true"]
    environment:
      DAO_PUBLIC_URL: ${DAO_PUBLIC_URL}
    # With http, Caddy would serve without TLS. With a slash at the end, it would serve only the first page.
    command:
      - sh
      - -c
      - |
        export DAO_PUBLIC_URL="$${DAO_PUBLIC_URL%/}"
        echo "$$DAO_PUBLIC_URL" | grep -qx 'https://[^/:?#@]*' && exec caddy run --config /etc/caddy/Caddyfile
        echo "DAO_PUBLIC_URL must be like https://vote.example.org, without a port or a path: the proxy serves a whole host, at port 443." >&2
        exit 1
    # Only IPv4: Docker would hide all callers with IPv6 behind one address, and they would share its rate limits.
    ports: ["0.0.0.0:80:80", "0.0.0.0:443:443"]
    volumes:
      - ./docker/proxy:/etc/caddy:ro
      - certificates:/data

  gateway:
    <<: *logs
    ports: !reset []
    environment:
      # Docker gives the proxy an address from these blocks. Callers from outside cannot reach the gateway.
      DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES: ${DAO_GATEWAY_FORWARDED_TRUSTED_PROXIES:-10.0.0.0/8,172.16.0.0/12,192.168.0.0/16}

  user-service:
    <<: *logs
    environment:
      DAO_SESSIONS_SECURE_COOKIE: "true"

  proposal-service:
    <<: *logs
    environment:
      DAO_PROPOSAL_MIN_VOTING_PERIOD: ${DAO_PROPOSAL_MIN_VOTING_PERIOD:-PT1M}

  notification-service:
    <<: *logs
    environment:
      DAO_MAIL_ENABLED: "true"

  voting-service: *logs
  media-service: *logs
  mysql-primary: *logs
  mysql-replica: *logs
  redis: *logs
  kafka: *logs

volumes:
  certificates:
