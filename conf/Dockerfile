# docker build -f conf/Dockerfile -t parley .
# docker run -p 80:80 -p 443:443 -v parley-data:/data -e PARLEY_DOMAIN=chat.example.org parley
# The node gets a certificate and prints a link for its first admin: see src/main/resources/docs/run/docker.md.
# src/test/deployment/docker/run builds and runs the last stage with Podman.

FROM debian:trixie-slim AS build
SHELL ["bash", "-c"]
WORKDIR /build
COPY .ci/install .ci/install
RUN source .ci/install && install_missing JDK Maven Node.js zip
COPY .ci/make-tree .ci/make-tree
COPY .mvn .mvn
COPY pom.xml LICENSE ./
COPY conf/node.toml conf/node.toml
COPY src/main src/main
COPY src/test/resources/vectors src/test/resources/vectors
# Tests need tools that this image lacks; run them with .ci/run.
RUN --mount=type=cache,target=/root/.m2 \
    source .ci/install && install_missing Maven Node.js && mvn -B -ntp -Dmaven.test.skip package
RUN .ci/make-tree target/parley.jar target/tree

FROM debian:trixie-slim
# compose.yaml also runs the relay for calls from this image, and `parley doctor` checks it with coturn's client.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates coturn && rm -rf /var/lib/apt/lists/* \
    && groupadd --gid 10001 parley \
    && useradd --uid 10001 --gid parley --no-create-home --shell /usr/sbin/nologin parley \
    && install -d -o parley -g parley -m 0700 /data /backups /turn /var/cache/parley \
    && mkdir /usr/share/parley \
    && ln -s /usr/lib/parley/parley /usr/bin/parley
COPY --from=build /build/target/tree /usr/lib/parley
COPY --chmod=755 conf/start-turn /usr/lib/parley/
COPY --chmod=644 conf/turnserver.conf /usr/share/parley/
USER 10001:10001
VOLUME /data
# For the class archive, which makes starts faster.
VOLUME /var/cache/parley
# 80 and 443 with a domain; Docker lets every user in a container listen on them. 3000 is plain HTTP.
EXPOSE 80 443 3000
# In a container the HTTP listener must be reachable from outside of it; publish the port only where you want it.
ENV PARLEY_DATA=/data PARLEY_HTTP_HOST=0.0.0.0 XDG_CACHE_HOME=/var/cache LANG=C.UTF-8
# The image has no curl; bash sends the request itself.
HEALTHCHECK --interval=10s --timeout=3s --start-period=60s CMD \
    ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/${PARLEY_HTTP_PORT:-3000} && printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3 && read -r line <&3 && [[ $line == *' 200 '* ]]"]
ENTRYPOINT ["parley"]
CMD ["node"]
