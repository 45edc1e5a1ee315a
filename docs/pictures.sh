#!/usr/bin/env bash
# docs/pictures.sh: takes the manual's pictures again. ManualWalkTests follows the pages of docs/use in a new demonstration and
# photographs what it sees; pngquant cuts the files to a third. ReadmeAnimationTests takes the frames of README's animation.
# Look at them before you commit: the program serves the pictures at /help.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

command -v pngquant >/dev/null || { echo 'pngquant is missing: apt-get install pngquant' >&2; exit 1; }
command -v convert >/dev/null || { echo 'ImageMagick is missing: apt-get install imagemagick' >&2; exit 1; }
tests=CalCities.Collab.EndToEnd.Tests
taken=$(mktemp -d)
trap 'rm -rf "$taken"' EXIT

dotnet build "tests/$tests" -c Release -nologo -v q
COLLAB_PICTURES=$taken dotnet "tests/$tests/bin/Release/net10.0/$tests.dll" -noLogo -class '*ManualWalkTests' -class '*ReadmeAnimationTests'
convert -delay 280 -loop 0 "$taken"/frames/*.png +dither -colors 64 -layers Optimize docs/pictures/post-to-vote.gif
for picture in "$taken"/*.png; do
  pngquant --force --strip --nofs --output "docs/pictures/$(basename "$picture")" 128 "$picture"
done
