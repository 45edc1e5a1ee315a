#!/usr/bin/env bash
# packaging/notices/write.sh FOLDER: prints the third-party notices of the program that was built into FOLDER.
# The libraries are those of its deps.json. Each one's terms come from its NuGet package.
# It fails on a library whose license is neither a file in its package nor one of those in "licenses".
set -euo pipefail
export LC_ALL=C   # on macOS, tr and sed stop at a byte that is not UTF-8
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
src=$here/../../src
packages=$(dotnet nuget locals global-packages --list | sed 's/^[^:]*: //')

# Many packages bring the same text. It is printed once, under all their names.
# The index is a text's size and checksum, since the bash of macOS has no associative arrays.
owners=() texts=()
add() {   # add NAME FILE
  local checksum size key
  read -r checksum size < <(cksum <"$2")
  key=$((size << 32 | checksum))
  [ -n "${owners[key]:-}" ] || texts+=("$key $2")
  owners[key]=${owners[key]:+${owners[key]}, }$1
}

field() {   # field ELEMENT NUSPEC
  tr -d '\r' <"$2" | tr '\n' ' ' | sed -nE "s#.*<$1( [^>]*)?>([^<]*)</$1>.*#\2#p" | sed 's/&amp;/\&/g'
}

library() {   # library NAME/VERSION
  local name=${1%/*} id license holder file
  id=$(tr '[:upper:]' '[:lower:]' <<<"$1")
  local folder=${packages%/}/$id
  local spec=$folder/${id%/*}.nuspec
  license=$(field license "$spec")
  license=${license##* OR }
  holder=$(field copyright "$spec")
  echo "$name ${1#*/}: $license; ${holder:-$(field authors "$spec")}"
  if [ -f "$here/licenses/$license.txt" ]; then
    add "$name" "$here/licenses/$license.txt"
  elif [ ! -f "$folder/$license" ]; then
    echo "The license of $name is '$license'. If it is permissive, add its text to packaging/notices/licenses." >&2
    exit 1
  fi
  while read -r file; do
    add "$name" "$file"
  done < <(find "$folder" -maxdepth 1 -type f \( -iname 'license*' -o -iname '*notice*' \) | sort)
}

cat "$here/head.txt"
add 'Public Sans' "$src/CalCities.Collab.Web.Platform/wwwroot/fonts/OFL.txt"
add 'DejaVu Sans' "$src/CalCities.Collab.Papers/Fonts/LICENSE.txt"
add 'Material icons' "$here/licenses/Apache-2.0.txt"
add us-atlas "$here/licenses/ISC.txt"
add "Blazor's scripts" "$here/licenses/MIT.txt"
libraries=$(grep -B1 -E '"type": "(package|runtimepack)"' "$1/CalCities.Collab.Web.deps.json" | grep -oE '[^"]+/[^"]+')
for one in $libraries; do
  library "${one#runtimepack.}"
done

for text in "${texts[@]}"; do
  printf '\n== %s\n\n' "${owners[${text%% *}]}" | fold -s -w 120
  tr -d '\r\000' <"${text#* }"
done
