/* tests/cases/programs/four-workers.safe.tl. A worker waits for each answer, so a request and its answer are one
   step. Variables go back to 0 when nothing needs them any more. */

byte grants;      /* The latest token. */
byte held;        /* The token of the valid grant, or 0. */
byte seen;        /* The watermark of Stock. */
byte stock = 2;
byte shipped;

active proctype lease() {
end:
  do
  :: d_step { held != 0 -> held = 0 }
  od
}

active [4] proctype worker() {
  byte token, value;

  d_step { held == 0 -> grants++; held = grants; token = grants }
  seen = (token > seen -> token : seen);
  if
  :: d_step { stock > 0 -> value = stock }
     if
     :: d_step { token >= seen -> seen = token; stock = value - 1; value = 0 }
        d_step { shipped++; assert(shipped <= 2) }
     :: d_step { token < seen -> value = 0 }
     fi
  :: stock == 0
  fi;
  atomic { held = (held == token -> 0 : held); token = 0 }
end:
  false /* Ending the process would be one more step. */
}
