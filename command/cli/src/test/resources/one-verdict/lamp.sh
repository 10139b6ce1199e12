#!/bin/sh
# A driver for Lamp.tla. Its argument names a fault: none, stuck or blind.
on=0
while read -r line; do
  accepted=true
  case $line in
    *'"hello"'*) echo '{"lockstep-drive":1}' && continue ;;
    *'"quit"'*) exit ;;
    *'"init"'*) on=0 && echo '{"state":{"on":0}}' && continue ;;
    *Toggle*) if [ "$1" = stuck ]; then on=1; else on=$((1 - on)); fi ;;
    *"[$on]"*) ;;
    *) [ "$1" = blind ] || accepted=false ;;
  esac
  echo "{\"accepted\":$accepted,\"state\":{\"on\":$on}}"
done
