# Debian, because test.sh installs Debian's packages when it first needs them. The SDK's own image is Ubuntu.
FROM debian:12
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git libatomic1 libicu72 procps sudo tzdata \
  && rm -rf /var/lib/apt/lists/*

# Debian has no package of the SDK or of Node.js 26, so they come from conda-forge.
COPY --from=mambaorg/micromamba:2.3.2 /bin/micromamba /usr/local/bin/
RUN micromamba create -y -p /opt/sdk -c conda-forge dotnet=11.0.100 nodejs=26 && micromamba clean -y --all \
  && ln -s /opt/sdk/lib/dotnet/dotnet /opt/sdk/bin/node /opt/sdk/bin/npm /usr/local/bin/
ENV DOTNET_ROOT=/opt/sdk/lib/dotnet

RUN useradd --create-home --shell /bin/bash developer && echo 'developer ALL=(root) NOPASSWD:ALL' >/etc/sudoers.d/developer
