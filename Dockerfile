# The images of kontikid and kontikictl. Their paths, ports and command names are those of etcd's image, and they have no shell.
#
#   docker build --tag kontiki .
#   docker build --tag kontiki/etcd --target etcd .
ARG NODE_VERSION=26

FROM node:${NODE_VERSION}-slim AS build
WORKDIR /src
COPY . .
RUN node tools/setup/setup.mjs server
RUN node deploy/image.mjs /image

FROM scratch AS files
COPY --from=build /image/system /
ENV PATH=/usr/local/bin:/usr/bin
# Otherwise each of Node's threads keeps the memory that it has freed.
ENV MALLOC_ARENA_MAX=1
EXPOSE 2379 2380
CMD ["node", "/usr/local/lib/kontiki/start.mjs"]

# Root, as in etcd's image: kubeadm and etcd's operator name no user, and their volumes and keys belong to root.
FROM files AS etcd
USER 0:0
WORKDIR /var/lib/etcd

# Not root: `runAsNonRoot` admits it, and it opens the volumes of user 65532 also without capabilities.
FROM files
COPY --from=build --chown=65532:65532 /image/data /var/lib/etcd
USER 65532:65532
WORKDIR /var/lib/etcd
VOLUME /var/lib/etcd
# Each check starts Node within the member's memory limit. Docker 25 and later check every 5 s until the first success.
HEALTHCHECK --interval=30s --timeout=10s --start-period=60s CMD ["node", "/usr/local/lib/kontiki/health.mjs"]
