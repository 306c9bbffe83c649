# Three members on one machine: RAFT_ROOT_PASSWORD=… docker compose up --wait
# See docs/start/docker.md.
name: raftcluster

x-image: &image
  image: local/raft-node
  pull_policy: never # This project does not control the account "local" on Docker Hub.
  environment:
    RAFT_ROOT_PASSWORD: ${RAFT_ROOT_PASSWORD:?choose a password for root, and export it or put it into .env}
    RAFT_ELECTION_TIMEOUT_MILLIS: "1000"

x-member: &member
  <<: *image
  restart: unless-stopped
  stop_grace_period: 30s # A stopping member first moves its clients to the others.
  healthcheck:
    test: [CMD, raft-node, health]
    interval: 15s
    start_period: 2m

services:
  # The host name is the member's name, and must stay the same for the life of its volume.
  kv1:
    <<: *member
    hostname: kv1
    volumes: ["kv1:/data"]
    ports: ["127.0.0.1:2379:2379", "127.0.0.1:8080:8080"]
  kv2:
    <<: *member
    hostname: kv2
    volumes: ["kv2:/data"]
  kv3:
    <<: *member
    hostname: kv3
    volumes: ["kv3:/data"]

  # Creates a cluster only if all three members answer and are blank. Otherwise it adds the blank
  # ones to the cluster of the others.
  voters:
    <<: *image
    command: voters --create kv1 kv2 kv3
    healthcheck: {disable: true}
    depends_on: [kv1, kv2, kv3]

  # Replace this placeholder with your application, and keep its depends_on. Without a service that
  # waits for "voters", `up --wait` would take the end of that command for a failure.
  application:
    <<: *image
    scale: 0
    depends_on:
      voters: {condition: service_completed_successfully}
      kv1: {condition: service_healthy}
      kv2: {condition: service_healthy}
      kv3: {condition: service_healthy}

volumes:
  kv1:
  kv2:
  kv3:
