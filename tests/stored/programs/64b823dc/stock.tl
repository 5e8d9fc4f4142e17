# Both workers can read 1. It has parentheses, semicolons, `and`, and a number without quotes.
lock L  lease 10s
store Stock = 1

worker A and B:
  acquire();
  read(Stock);
  if (value > 0):
    write -1
  release();

always Stock >= 0
