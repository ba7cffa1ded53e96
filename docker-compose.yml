# A cluster of three nodes on this machine: docker compose up
# After a change of the sources: docker compose up --build
# Each of the containers n1, n2 and n3 runs an agent with one node. The dashboard on http://localhost:8080 controls them.
# With --join, a node whose volume is lost or restored trusts the other nodes, even if only one of them has its data.
# All ports are published on 127.0.0.1 only. Change them with N1_PORT to N4_PORT and DASHBOARD_PORT.

x-program: &program
  image: mini-dynamo
  pull_policy: never
  read_only: true
  tmpfs:
    - /tmp
  cap_drop:
    - ALL
  security_opt:
    - no-new-privileges:true
  environment: &environment
    # While no credential is set, the containers run with --insecure. Remove this line if other machines can reach them.
    MINI_DYNAMO_OPTIONAL_SECRET: "true"
    # If this is set, the nodes, the agents and the dashboard require it; see docs/security.md.
    DYNAMO_SECRET: ${DYNAMO_SECRET:-}
    DYNAMO_OTHER_SECRET: ${DYNAMO_OTHER_SECRET:-}
    # If this is set too, clients of /kv send it instead of the secret.
    DYNAMO_API_TOKEN: ${DYNAMO_API_TOKEN:-}
    DYNAMO_INSECURE: ${DYNAMO_INSECURE:-}
    # The origins of web pages that may use /kv, such as http://localhost:8000.
    DYNAMO_ORIGINS: ${DYNAMO_ORIGINS:-}
    # The default addresses of commands such as: docker compose exec n1 mini-dynamo status
    MINI_DYNAMO_URL: n1:9001,n2:9002,n3:9003
    MINI_DYNAMO_DASHBOARD: console:8080
  # An agent gives its node 8 seconds to shut down.
  stop_grace_period: 15s

# Only n1 builds the image, because concurrent builds of the same tag can fail.
x-other: &other
  <<: *program
  depends_on: [n1]

services:
  n1:
    <<: *program
    build:
      context: .
      args:
        MVNW_REPOURL: ${MVNW_REPOURL:-}
    hostname: n1
    command: [agent, --node=n1, "--join=n1:9001,n2:9002,n3:9003", --data-dir=/data, --fault-injection=true]
    ports:
      - "127.0.0.1:${N1_PORT:-9001}:9001"
    volumes:
      - n1:/data
    healthcheck: &health
      test: [CMD, /app/healthy, n1, "9001", /actuator/health/readiness]
      interval: 2s
      timeout: 5s
      start_period: 120s
      retries: 3

  n2:
    <<: *other
    hostname: n2
    command: [agent, --node=n2, "--join=n1:9001,n2:9002,n3:9003", --data-dir=/data, --fault-injection=true]
    ports:
      - "127.0.0.1:${N2_PORT:-9002}:9002"
    volumes:
      - n2:/data
    healthcheck:
      <<: *health
      test: [CMD, /app/healthy, n2, "9002", /actuator/health/readiness]

  n3:
    <<: *other
    hostname: n3
    command: [agent, --node=n3, "--join=n1:9001,n2:9002,n3:9003", --data-dir=/data, --fault-injection=true]
    ports:
      - "127.0.0.1:${N3_PORT:-9003}:9003"
    volumes:
      - n3:/data
    healthcheck:
      <<: *health
      test: [CMD, /app/healthy, n3, "9003", /actuator/health/readiness]

  # An additional node, which joins the ring: docker compose --profile grow up -d n4
  n4:
    <<: *other
    profiles: [grow]
    hostname: n4
    command: [agent, --node=n4, "--join=n1:9001,n2:9002,n3:9003", "--listen=n4:9004", "--agent=n4:7001", --data-dir=/data, --fault-injection=true]
    # A new node is healthy only once all members have started, so this must name all of them.
    depends_on:
      n1: {condition: service_healthy}
      n2: {condition: service_healthy}
      n3: {condition: service_healthy}
    ports:
      - "127.0.0.1:${N4_PORT:-9004}:9004"
    volumes:
      - n4:/data
    healthcheck:
      <<: *health
      test: [CMD, /app/healthy, n4, "9004", /actuator/health/readiness]

  console:
    <<: *other
    command: [console, "--listen=0.0.0.0:8080", --hosts=console]
    environment:
      <<: *environment
      # The addresses of the nodes from this machine, for the commands that the dashboard shows.
      DYNAMO_PUBLISHED: n1=localhost:${N1_PORT:-9001},n2=localhost:${N2_PORT:-9002},n3=localhost:${N3_PORT:-9003},n4=localhost:${N4_PORT:-9004}
    ports:
      - "127.0.0.1:${DASHBOARD_PORT:-8080}:8080"
    healthcheck:
      <<: *health
      # This probe needs no secret, and passes even while a demonstration has killed too many nodes.
      test: [CMD, /app/healthy, localhost, "8080", /actuator/health/liveness]

volumes:
  n1:
  n2:
  n3:
  n4:
