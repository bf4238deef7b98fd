# This is the service "files" of docker-compose.yml. It shares its base with the node's images.
FROM eclipse-temurin:25-jre-noble
COPY copy-files /
HEALTHCHECK --interval=5s --timeout=30s --start-period=180s CMD ["test", "-e", "/tmp/copied"]
ENTRYPOINT ["bash", "/copy-files"]
