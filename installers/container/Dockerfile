# A ZooKeeper server image that replaces the official, Bitnami and Confluent images. See resources/help/container.md.
# Build it from the top of the repository:
#   docker build -f installers/container/Dockerfile -t vivarium .
ARG BASE=docker.io/library/debian:12-slim

FROM $BASE AS build
WORKDIR /source
COPY installers/apt installers/packages/apt-build.txt installers/packages/apt-compiler.txt /setup/
# The console's libraries and fonts are not needed.
RUN grep -h -v -E 'qt|libgl-|libgif-|libzstd-|liblz4-|libproto|fonts-|ccache' /setup/*.txt >/setup/packages \
 && /setup/apt /setup/packages
COPY . .
# ON shortens the build by optimising only the code whose speed matters.
ARG QUICK_BUILD=OFF
# installers/release/image mounts a directory at /mnt, to receive the program with its debug symbols.
RUN cmake --preset package -DVIV_GUI=OFF -DVIV_TESTS=OFF -DVIV_QUICK_BUILD=$QUICK_BUILD \
 && cmake --build --preset package --target viv --parallel "$(nproc)" \
 && install -D -s build/package/bin/viv /out/viv && install -D build/package/bin/viv /mnt/viv
# Lists the packages of viv's libraries, whose names depend on the base image.
RUN objdump -p /out/viv | awk '$1 == "NEEDED" { print "*-linux-*/" $2 }' | xargs dpkg-query --search | cut -d : -f 1 | sort -u >/out/packages

FROM $BASE
COPY --from=build /out/packages /tmp/
# viv loads the Kerberos library at run time. Start-up scripts and probes use the other packages.
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $(cat /tmp/packages) \
      libgssapi-krb5-2 ca-certificates curl gosu netcat-openbsd openssl procps wget \
 && apt-get clean && rm -r /var/lib/apt/lists/* /tmp/packages
WORKDIR /usr/share/vivarium/zookeeper
COPY --from=build /out/viv /usr/bin/
COPY installers/zookeeper/bin installers/container/compatibility.sh bin/
COPY installers/zookeeper/conf /conf/
COPY installers/container/docker-entrypoint.sh /
COPY installers/copyright LICENSES/Apache-2.0.txt /usr/share/doc/vivarium/
# Any user may write to the data directories, because a new volume inherits their permissions.
RUN groupadd --gid 1000 zookeeper && useradd --uid 1000 --gid 1000 --shell /bin/bash zookeeper \
 && chmod -R a+rX . /conf /docker-entrypoint.sh \
 && install -d -o 1000 -g 0 -m 775 /conf /home/zookeeper \
 && install -d -o 1000 -g 0 -m 777 /data /datalog /logs /bitnami/zookeeper/data /var/lib/zookeeper/data /var/lib/zookeeper/log \
 && mkdir -p /opt/bitnami/zookeeper /opt/bitnami/scripts/zookeeper /etc/confluent/docker \
 && ln -s /conf /logs . && ln -s /conf /logs "$PWD/bin" /opt/bitnami/zookeeper && ln -s "$PWD" /apache-zookeeper-3.9.5-bin \
 && bash -ec 'for name in /{entrypoint,run}.sh /opt/bitnami/scripts/zookeeper/{entrypoint,run,healthcheck}.sh \
      /etc/confluent/docker/run /usr/bin/{cub,zookeeper-shell}; do ln -s "$PWD/bin/compatibility.sh" "$name"; done'
ENV PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/usr/share/vivarium/zookeeper/bin
ENV HOME=/home/zookeeper LANG=C.UTF-8 VIV_CONTAINER=1 ZOOCFGDIR=/conf ZOO_LOG_DIR=/logs
# Start-up scripts for the official image read these. They must equal imagePresets() in app/viv/container/translation.cpp.
ENV ZOO_CONF_DIR=/./conf ZOO_DATA_DIR=/./data ZOO_DATA_LOG_DIR=/./datalog ZOO_TICK_TIME=2000 ZOO_INIT_LIMIT=10 ZOO_SYNC_LIMIT=5
ENV ZOO_AUTOPURGE_PURGEINTERVAL=0 ZOO_AUTOPURGE_SNAPRETAINCOUNT=3 ZOO_MAX_CLIENT_CNXNS=60
ENV ZOO_STANDALONE_ENABLED=true ZOO_ADMINSERVER_ENABLED=true
VOLUME ["/data", "/datalog", "/logs"]
EXPOSE 2181 2888 3888 8080
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["zkServer.sh", "start-foreground"]
