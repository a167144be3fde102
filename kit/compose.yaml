# Docker hosts with the names and addresses of the Swarmbox lessons. See README.md.
name: swarmbox-kit

# A container has to be privileged to run an engine. That makes it as powerful as root on the machine that runs Docker.
x-engine: &engine
  privileged: true
  tmpfs: /run:exec,mode=755

x-host: &host
  <<: *engine
  build: { context: ., target: host }
  depends_on:
    hub: { condition: service_healthy }
  stop_grace_period: 30s
  # Docker passes your proxy settings to containers. Through a proxy, the hosts would get around the hub.
  environment: { NO_PROXY: '*', no_proxy: '*' }
  extra_hosts:
    - registry-1.docker.io:192.168.99.2
    - swarm-manager:192.168.99.101
    - swarm-worker1:192.168.99.102
    - swarm-worker2:192.168.99.103
    - swarm-manager2:192.168.99.104
    - swarm-manager3:192.168.99.105
    - swarm-worker3:192.168.99.106
    - builder:192.168.99.106
    - office:192.168.99.107

services:
  # Builds and serves the demo/ images. See hub/nginx.conf.
  hub:
    <<: *engine
    build: { context: ., target: hub }
    hostname: hub
    networks: { lab: { ipv4_address: 192.168.99.2 } }
    volumes: [hub:/hub, hub-engine:/var/lib/docker, keys:/keys]

  swarm-manager:
    <<: *host
    hostname: swarm-manager
    networks: { lab: { ipv4_address: 192.168.99.101 } }
    volumes: [swarm-manager:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]
    ports:
      - 127.0.0.1:21080:80
      - 127.0.0.1:21443:443
      - 127.0.0.1:21500-21501:5000-5001
      - 127.0.0.1:21800:8000
      - 127.0.0.1:21825:8025
      - 127.0.0.1:21880-21881:8080-8081
      - 127.0.0.1:21900:9000
      - 127.0.0.1:21990-21991:9090-9091
      - 127.0.0.1:21993:9093

  swarm-worker1:
    <<: *host
    hostname: swarm-worker1
    networks: { lab: { ipv4_address: 192.168.99.102 } }
    volumes: [swarm-worker1:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]
    ports:
      - 127.0.0.1:22080:80
      - 127.0.0.1:22443:443
      - 127.0.0.1:22500-22501:5000-5001
      - 127.0.0.1:22800:8000
      - 127.0.0.1:22825:8025
      - 127.0.0.1:22880-22881:8080-8081
      - 127.0.0.1:22900:9000
      - 127.0.0.1:22990-22991:9090-9091
      - 127.0.0.1:22993:9093

  swarm-worker2:
    <<: *host
    hostname: swarm-worker2
    networks: { lab: { ipv4_address: 192.168.99.103 } }
    volumes: [swarm-worker2:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]
    ports:
      - 127.0.0.1:23080:80
      - 127.0.0.1:23443:443
      - 127.0.0.1:23500-23501:5000-5001
      - 127.0.0.1:23800:8000
      - 127.0.0.1:23825:8025
      - 127.0.0.1:23880-23881:8080-8081
      - 127.0.0.1:23900:9000
      - 127.0.0.1:23990-23991:9090-9091
      - 127.0.0.1:23993:9093

  # The other hosts start only when you name them.
  swarm-manager2:
    <<: *host
    profiles: [extra]
    hostname: swarm-manager2
    networks: { lab: { ipv4_address: 192.168.99.104 } }
    volumes: [swarm-manager2:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]
    ports:
      - 127.0.0.1:24080:80
      - 127.0.0.1:24443:443
      - 127.0.0.1:24500-24501:5000-5001
      - 127.0.0.1:24800:8000
      - 127.0.0.1:24825:8025
      - 127.0.0.1:24880-24881:8080-8081
      - 127.0.0.1:24900:9000
      - 127.0.0.1:24990-24991:9090-9091
      - 127.0.0.1:24993:9093

  swarm-manager3:
    <<: *host
    profiles: [extra]
    hostname: swarm-manager3
    networks: { lab: { ipv4_address: 192.168.99.105 } }
    volumes: [swarm-manager3:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]
    ports:
      - 127.0.0.1:25080:80
      - 127.0.0.1:25443:443
      - 127.0.0.1:25500-25501:5000-5001
      - 127.0.0.1:25800:8000
      - 127.0.0.1:25825:8025
      - 127.0.0.1:25880-25881:8080-8081
      - 127.0.0.1:25900:9000
      - 127.0.0.1:25990-25991:9090-9091
      - 127.0.0.1:25993:9093

  swarm-worker3:
    <<: *host
    profiles: [extra]
    hostname: swarm-worker3
    networks: { lab: { ipv4_address: 192.168.99.106 } }
    volumes: [swarm-worker3:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]
    ports:
      - 127.0.0.1:26080:80
      - 127.0.0.1:26443:443
      - 127.0.0.1:26500-26501:5000-5001
      - 127.0.0.1:26800:8000
      - 127.0.0.1:26825:8025
      - 127.0.0.1:26880-26881:8080-8081
      - 127.0.0.1:26900:9000
      - 127.0.0.1:26990-26991:9090-9091
      - 127.0.0.1:26993:9093

  # No lesson uses both builder and swarm-worker3, which have the same address.
  builder:
    <<: *host
    profiles: [extra]
    hostname: builder
    networks: { lab: { ipv4_address: 192.168.99.106 } }
    volumes: [builder:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]

  office:
    <<: *host
    profiles: [extra]
    hostname: office
    networks: { lab: { ipv4_address: 192.168.99.107 } }
    volumes: [office:/var/lib/docker, keys:/keys:ro, ./lessons:/lessons:ro]

networks:
  lab:
    ipam:
      config: [{ subnet: 192.168.99.0/24 }]

volumes:
  hub:
  hub-engine:
  keys:
  swarm-manager:
  swarm-worker1:
  swarm-worker2:
  swarm-manager2:
  swarm-manager3:
  swarm-worker3:
  builder:
  office:
