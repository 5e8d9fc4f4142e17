lock L  lease forever
store Seat
store Tickets = 0

# Others see a write only at the commit, which follows the release.
worker A, B:
  acquire
  read Seat
  release
  if empty:
    write "sold" to Seat
    write +1 to Tickets

always Tickets <= 1
