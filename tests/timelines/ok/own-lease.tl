# A request names its own lease, a client checks by itself, and a raise names its token.
lock L  lease forever
store S  accepts token >= seen

0s  A acquire lease 2s    -> lease=2s
1s  A renew L lease 5s    -> lease=5s
5s  A check               -> granted
6s  A check L             -> denied not-holder
6s  B acquire             -> token=2
7s  B raise with token 9  -> accepted
8s  B write "B"           -> rejected stale
expect A believes L at 5s
expect A doubts at 6s
