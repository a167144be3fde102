#!/bin/sh
i=0
while true; do i=$((i+1)); echo "request $i"; sleep 0.1; done
