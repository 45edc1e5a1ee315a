#!/usr/bin/env bash
# tests/scripts/image.sh FOLDER: builds docker/Dockerfile as localhost/hub, in a Buildah store of its own in FOLDER. It needs root.
# No image is pulled. A minimal Debian with this machine's .NET stands in for each of Microsoft's two.
set -euo pipefail
folder=$1
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
export TMPDIR=$folder

buildah() { command buildah --root "$folder/store" --runroot "$folder/run" --storage-driver vfs "$@"; }

dotnet=$(dirname "$(readlink -f "$(command -v dotnet)")")
mmdebstrap --quiet --variant=apt --include=ca-certificates,libicu72,libssl3,tzdata \
  --customize-hook='chroot "$1" useradd --uid 1654 --user-group --create-home app' \
  --customize-hook='ln -s /usr/share/dotnet/dotnet "$1/usr/bin/dotnet"' bookworm "$folder/debian.tar"

base=$(buildah from scratch)
buildah add --quiet "$base" "$folder/debian.tar" /
for part in dotnet host shared; do buildah copy --quiet "$base" "$dotnet/$part" "/usr/share/dotnet/$part"; done
buildah config --env APP_UID=1654 --env DOTNET_RUNNING_IN_CONTAINER=true --env PATH=/usr/sbin:/usr/bin "$base"
buildah commit --quiet "$base" localhost/runtime

buildah copy --quiet "$base" "$dotnet" /usr/share/dotnet
# The restore trusts the authorities that this machine trusts, and the build calls nothing but the package registries.
buildah copy --quiet "$base" /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/
buildah config --env DOTNET_CLI_TELEMETRY_OPTOUT=1 --env DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=true \
  --env NUGET_CERT_REVOCATION_MODE=offline "$base"
# A chroot doesn't end the build servers that a step leaves running.
buildah config --env MSBUILDDISABLENODEREUSE=1 --env UseSharedCompilation=false "$base"
buildah commit --quiet --rm "$base" localhost/sdk

# Only Docker's format keeps the health check.
buildah build --pull-never --isolation chroot --format docker --file docker/Dockerfile --tag localhost/hub \
  --build-arg SDK_IMAGE=localhost/sdk --build-arg RUNTIME_IMAGE=localhost/runtime .
