# Builds the images with Docker on any system, for amd64 or arm64:
#   docker build --target raft-node -t local/raft-node .
#   docker build --target raft-operator -t local/raft-operator -t raftcluster.invalid/raft-operator .
# The stage "build" runs the scripts of `make docker-build`, so the images get the same files.
# Add --pull --no-cache to get the security updates of the JVM and of glibc.
FROM docker.io/library/eclipse-temurin:25-jdk AS jdk

FROM docker.io/library/debian:12-slim AS build
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates curl mmdebstrap procps
COPY --from=jdk /opt/java/openjdk /opt/jdk
ENV JAVA_HOME=/opt/jdk
WORKDIR /src
COPY . .
RUN scripts/build/all && scripts/release/images
RUN scripts/release/unpack-image target/images/raft-node.tar /raft-node && mkdir -p /member/usr/bin \
 && mv /raft-node/root/app /raft-node/root/data /member && mv /raft-node/root/usr/bin/raft-node /member/usr/bin \
 && scripts/release/unpack-image target/images/raft-operator.tar /raft-operator && mv /raft-operator/root/app /raft-operator/app

# A Dockerfile cannot read the settings below from Jib's configuration. DockerfileTest compares them.
FROM scratch AS runtime
COPY --from=build /raft-operator/root/ /
ENV PATH=/opt/java/bin:/usr/bin:/bin
ENV MALLOC_ARENA_MAX=1
ENV JDK_JAVA_OPTIONS=@/app/jvm.options
USER 65532:65532
WORKDIR /

FROM runtime AS raft-operator
COPY --from=build /raft-operator/app/ /app/
ENTRYPOINT ["/opt/java/bin/java", "-cp", "@/app/jib-classpath-file", "sys.storage.raftcluster.operator.Main"]

# COPY keeps the modification times of the jars, on which the start cache depends.
FROM runtime AS raft-node
COPY --from=build /member/ /
VOLUME /data
HEALTHCHECK --start-period=2m CMD ["raft-node", "health"]
ENTRYPOINT ["/opt/java/bin/java", "-Draft.image=true", "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0", "-XX:AOTCache=/app/raft-node.aot", "-cp", "@/app/jib-classpath-file", "sys.storage.raft.server.Main"]
