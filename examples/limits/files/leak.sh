#!/bin/sh
# A leak: the variable doubles every second.
x=a
while true; do x=$x$x; sleep 1; done
