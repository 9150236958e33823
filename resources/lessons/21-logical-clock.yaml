# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (logicalclock, lookForLeader, WorkerReceiver).
title: {en: Election rounds, zh: 选举轮次}
group: {en: Reference, zh: 参考}
about:
  en: How the logical clock separates the votes of this election from those of an earlier one.
  zh: 逻辑时钟如何区分本次选举的选票和以前的选票。
servers: 3
steps:
  - title: {en: The first round, zh: 第一轮}
    text:
      en: >-
        Each server counts the elections that it starts. This count is its round, also called its logical
        clock, and it is part of every vote. Servers 1 and 2 are voting in round 1.
      zh: 每台服务器都会为自己发起的选举计数。这个数称为轮次，也叫逻辑时钟，每张选票上都带着它。服务器 1 和服务器 2 正在进行第 1 轮投票。
    show: votes
    do: start 1 2
    until: [1 and 2 vote for 2, 1 and 2 are in round 1]
    slower: 1000
  - title: {en: Server 2 is elected, zh: 服务器 2 当选}
    text:
      en: >-
        Two of the three servers are a quorum, so server 2 becomes the leader. Server 3 stays stopped in this
        lesson.
      zh: 三台中的两台已达到法定人数，所以服务器 2 成为 Leader。服务器 3 在本课中始终不启动。
    show: votes
    until: [2 is LEADING, 1 and 2 serve]
  - title: {en: The second round, zh: 第二轮}
    text:
      en: >-
        Server 2 crashes. Server 1 starts another election, so it moves to round 2. It cannot form a quorum by
        itself, and it stays LOOKING.
      zh: 服务器 2 崩溃。服务器 1 再次发起选举，进入第 2 轮。它自己达不到法定人数，所以保持 LOOKING 状态。
    show: votes
    do: crash 2
    until: [1 is LOOKING, 1 is in round 2]
    slower: 1000
  - title: {en: Two different rounds, zh: 轮次不一致}
    text:
      en: >-
        The round is not stored on disk. When server 2 restarts, it votes in round 1 again, while server 1 is
        in round 2.
      zh: 轮次不会保存到磁盘。服务器 2 重启后又从第 1 轮开始投票，而服务器 1 已经处于第 2 轮。
    show: votes
    do: start 2
    until: [2 is in round 1, 1 is in round 2]
    slower: 1000
    question:
      ask:
        en: What does server 1 do with the vote from round 1?
        zh: 服务器 1 会如何处理这张第 1 轮的选票？
      answers:
        - {en: Ignores it and replies, zh: 忽略它，并回复}
        - {en: Counts it, zh: 计入票数}
        - {en: Goes back to round 1, zh: 退回第 1 轮}
      right: 1
      why:
        en: >-
          A vote from an older round may be out of date, so it is not counted. Server 1 replies with its own
          vote from the newer round.
        zh: 旧轮次的选票可能已经过时，所以不计入票数。服务器 1 会用自己轮次更高的选票回复。
  - title: {en: Server 2 moves to the newer round, zh: 服务器 2 进入更高的轮次}
    text:
      en: >-
        When server 2 receives a vote from round 2, it discards the votes that it has collected and moves to
        that round. Both servers are now in the same round, so their votes count together.
      zh: 服务器 2 收到第 2 轮的选票后，清空已经收集的选票，进入第 2 轮。现在两台服务器处于同一轮次，它们的选票可以一起统计。
    show: votes
    until: [1 and 2 are in round 2, 1 and 2 vote for 2]
    slower: 1000
  - title: {en: The round is not the epoch, zh: 轮次不是纪元}
    text:
      en: >-
        Server 2 is elected again and starts epoch 2. Do not confuse the two numbers. The round is kept in
        memory and only keeps elections apart. The epoch is stored on disk and identifies a leader's term.
      zh: 服务器 2 再次当选，并开启纪元 2。不要混淆这两个数：轮次只保存在内存中，仅用于区分各次选举；纪元保存在磁盘上，标识一任 Leader 的任期。
    show: votes
    until: [2 is LEADING, 1 and 2 serve, epoch is 2]
end: [2 is LEADING, 1 is FOLLOWING, epoch is 2]
