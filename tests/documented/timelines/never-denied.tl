lock L
worker A, B:
  acquire  # This waits. Write `try acquire`.
  if denied: stop
