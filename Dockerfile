# One service of a node as an image:  docker build --build-arg SERVICE=gateway -t sovereign-mesh/gateway .
# With SERVICE=node, the image runs all six services in one process, as in examples/fleet. That needs the build with Maven.
#
# The build stage compiles the sources with Maven. Given an image without Maven, it takes the jars that
# "mvn -DskipTests package" has left in the work tree instead (docs/adr/development.md#one-dockerfile):
#   docker build --build-arg BUILD_IMAGE=eclipse-temurin:25-jre-noble --build-arg SERVICE=gateway .
ARG BUILD_IMAGE=maven:3-eclipse-temurin-25-noble

# Knows nothing of SERVICE, so the six images share its one result.
FROM ${BUILD_IMAGE} AS build
WORKDIR /src
COPY . .
RUN docker/build-layers

FROM eclipse-temurin:25-jre-noble AS base
RUN groupadd --gid 10001 mesh \
 && useradd --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/nonos-mesh --shell /usr/sbin/nologin mesh \
 && install -d -m 0700 -o 10001 -g 10001 /var/lib/nonos-mesh /run/nonos-mesh /run/nonos-mesh-runtime \
 && install -d -m 0700 -o 10001 -g 10001 /data/gateway /data/discovery /data/trust /data/routing /data/gossip /data/state \
 && install -d -m 0755 -o 10001 -g 10001 /releases \
 && ln -s /opt/mesh/mesh /usr/local/bin/mesh
COPY docker/await-closed docker/check-mesh docker/*-options docker/healthcheck docker/mesh docker/runtime docker/volumes /opt/mesh/
WORKDIR /opt/mesh
# What every service is started with, whatever JDK_JAVA_OPTIONS says.
# COPY keeps the clone's modes, which may shut other users out.
RUN cat access-options cache-options memory-options >java-options && chmod -R a+rX .

FROM base AS cached
COPY docker/record-caches ./
COPY --from=build /out /out
RUN ./record-caches

FROM base
ARG SERVICE
RUN case "$SERVICE" in \
      gateway|gossip|state|node) cat default-options container-options >service-options ;; \
      discovery|trust|routing) cat default-options container-options control-options >service-options ;; \
      *) echo "SERVICE is '$SERVICE'; it must be gateway, discovery, trust, routing, gossip, state or node." >&2; exit 1 ;; \
    esac
COPY --from=cached /out/${SERVICE}/dependencies/ ./
COPY --from=cached /out/${SERVICE}/spring-boot-loader/ ./
COPY --from=cached /out/${SERVICE}/snapshot-dependencies/ ./
COPY --from=cached /out/${SERVICE}/application/ ./

LABEL org.opencontainers.image.title="Sovereign Mesh ${SERVICE} service" \
      org.opencontainers.image.licenses="Apache-2.0"

# What a deployment may want to change; ENTRYPOINT holds the flags without which the program does not run.
ENV NODE_SERVICE=${SERVICE} \
    JDK_JAVA_OPTIONS=@/opt/mesh/service-options \
    MALLOC_ARENA_MAX=2 \
    MESH_GATEWAY_PORTMAPPING=false \
    MESH_DATADIR=/var/lib/nonos-mesh \
    MESH_LOCAL_TOKENFILE=/run/nonos-mesh/local-token

USER 10001:10001
# A service would pass over a cache that does not fit, in silence.
RUN java @java-options @compiler-options -XX:-UsePerfData -XX:AOTMode=on -XX:AOTCache=app.aot -cp app.jar -version

HEALTHCHECK --interval=5s --timeout=5s --start-period=180s --retries=6 CMD ["/opt/mesh/healthcheck"]
ENTRYPOINT ["java", "@java-options", "@compiler-options", "-XX:AOTCache=app.aot", "-Xlog:aot=off", "-jar", "app.jar"]
