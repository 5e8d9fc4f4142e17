#!/bin/sh
# The cargo of `cargo xtask serve` while serve.spec.ts watches. All is compiled by then, so each stage would be over
# before the test could see it. This script holds a stage back until the test creates the file with its name.
case "$*" in
  *fencelab-module-element*) gate=figure ;;
  *fencelab-site*) gate=pages ;;
  *) gate=. ;;
esac
until [ -e "$FENCELAB_GATES/$gate" ]; do
  # After a failed test, `serve` is ended, and nobody opens the gate.
  kill -0 "$PPID" 2>/dev/null || exit 1
  sleep 0.1
done
# The other tests have built the site generator already. With `serve`'s settings, cargo would compile it again for minutes.
[ "$gate" = pages ] && exit 0
exec "$FENCELAB_CARGO" "$@"
