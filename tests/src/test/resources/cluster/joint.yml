# Laid over docker-compose.yml: the gateway also stands on a network that it shares with another node's gateway.
services:
  gateway:
    networks:
      local: {}
      peers: {}
      joint:
        aliases: ["${MESH_ADVERTISED:-unnamed}"]

networks:
  joint:
    external: true
    name: ${MESH_JOINT_NETWORK}
