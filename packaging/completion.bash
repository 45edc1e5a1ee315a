# Completion for bash. The program says what could follow; where it knows nothing, bash offers files.
_collab() {
  local line=${COMP_LINE:0:COMP_POINT}
  local word=${line##* }
  mapfile -t COMPREPLY < <(collab complete "collab ${line#* }" 2>/dev/null | grep .)
  # Bash takes a colon for the end of a word, and puts back only what follows it.
  [[ $word != *:* ]] || COMPREPLY=("${COMPREPLY[@]#"${word%:*}:"}")
  [[ ${COMPREPLY[0]-} != *= ]] || compopt -o nospace 2>/dev/null
}
complete -o default -F _collab collab
