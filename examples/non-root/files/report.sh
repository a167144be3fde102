#!/bin/sh
# Saves a report every five seconds, and stops if it can't.
set -e
while true; do
  date > /data/report.txt
  echo "report saved by user $(id -u)"
  sleep 5
done
