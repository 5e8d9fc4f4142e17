/* The benchmark's large scenario: three clients, and a store that accepts token >= seen. It asserts that no
   acknowledged write is lost, and that tokens never go backward. A client waits for each answer, so a request and its
   answer are one step. Variables go back to 0 when nothing needs them any more. */

byte grants;      /* The latest token. */
byte held;        /* The token of the valid grant, or 0. */
byte seen;        /* The watermark. */
byte writes;      /* How many writes were accepted. */
byte last;        /* The token of the latest one. */

inline acquire() {
  d_step { held == 0 -> grants++; held = grants; token = grants }
}

inline release() {
  d_step { held = (held == token -> 0 : held); token = 0 }
}

inline write(from_read) {
  d_step {
    if
    :: token >= seen ->
       assert(token >= last && (!from_read || known == writes));
       seen = token; last = token; writes++
    :: else
    fi;
    known = 0
  }
}

active proctype lease() {
end:
  do
  :: d_step { held != 0 -> held = 0 }
  od
}

active [2] proctype twice() {
  byte token, known;

  acquire(); write(false); write(false); release();
  acquire(); known = writes; write(true); release();
end:
  false /* Ending the process would be one more step. */
}

active proctype raising() {
  byte token, known;

  acquire(); seen = (token > seen -> token : seen); known = writes; write(true); release();
end:
  false
}
