# docker build -f conf/Dockerfile -t parley .
# docker run -p 127.0.0.1:3000:3000 -v parley-data:/data parley
# The node founds a private network, and prints a link for its first admin: see src/main/resources/docs/run/private.md.
# To join a network instead, add -e PARLEY_JOIN=LINK. To let the network's other nodes connect, add:
#   -p 4001:4001 -e PARLEY_P2P_LISTEN=/ip4/0.0.0.0/tcp/4001

FROM maven:3.9-eclipse-temurin-17 AS build
# For the web client. The distribution's own Node.js is too old.
COPY --from=node:22-bookworm-slim /usr/local/bin/node /usr/local/bin/node
COPY --from=node:22-bookworm-slim /usr/local/lib/node_modules /usr/local/lib/node_modules
RUN ln -s ../lib/node_modules/npm/bin/npm-cli.js /usr/local/bin/npm
WORKDIR /build
COPY .mvn .mvn
COPY pom.xml LICENSE ./
COPY conf/node.toml conf/node.toml
COPY src src
# Tests need tools that this image lacks; run them with .ci/run.
RUN --mount=type=cache,target=/root/.m2 mvn -B -ntp -DskipTests package

FROM eclipse-temurin:17-jre
RUN groupadd --system --gid 10001 parley \
    && useradd --system --uid 10001 --gid parley --no-create-home --shell /usr/sbin/nologin parley \
    && install -d -o parley -g parley -m 0700 /data
COPY --from=build /build/target/parley /opt/parley/parley
COPY conf/node.toml /etc/parley/node.toml
USER 10001:10001
VOLUME /data
# For clients. Peers cannot connect from outside the container unless PARLEY_P2P_LISTEN is set.
EXPOSE 3000
# In a container the HTTP listener must be reachable from outside of it; publish the port where you want it.
# The class archive, which makes starts faster, is kept with the data.
ENV PARLEY_DATA=/data PARLEY_HTTP_HOST=0.0.0.0 XDG_CACHE_HOME=/data/cache
# Where people reach the node. Its own address inside the container would not work in a link.
ENV PARLEY_HTTP_URL=http://127.0.0.1:3000
# The image has no curl; bash sends the request itself.
HEALTHCHECK --interval=10s --timeout=3s --start-period=15s CMD \
    ["bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/${PARLEY_HTTP_PORT:-3000} && printf 'GET /health/ready HTTP/1.0\\r\\n\\r\\n' >&3 && read -r line <&3 && [[ $line == *' 200 '* ]]"]
ENTRYPOINT ["/opt/parley/parley"]
CMD ["node", "--config", "/etc/parley/node.toml"]
