# yaml-language-server: $schema=../lessons/lesson.schema.json
# The README's animation. The `screenshots` target exports it as election.gif. Its captions are short, so that it keeps moving.
title: An election, a write and a crash
servers: 3
steps:
  - title: The servers vote
    text: Three servers start. Server 3 has the largest ID, so it wins the votes.
    show: votes
    do: start all
    until: [1 and 2 vote for 3]
    slower: 1000
  - title: A leader is elected
    text: A quorum agrees, so server 3 becomes the leader.
    show: votes
    until: [3 is LEADING, all serve]
    slower: 150
  - title: A write is committed
    text: A client creates /app. The leader commits it once a quorum has logged it.
    show: logs
    messages: [COMMIT]
    do: "A@3: create /app"
    until: [all have committed /app]
    slower: 300
  - title: The leader crashes
    text: Server 3 crashes. The others elect server 2, and /app is not lost.
    show: logs
    do: crash 3
    until: [2 is LEADING, 1 and 2 serve]
    slower: 150
