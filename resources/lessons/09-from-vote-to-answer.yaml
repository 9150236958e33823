# yaml-language-server: $schema=lesson.schema.json
# Source: Learner (registerWithLeader, syncWithLeader); LearnerHandler (run, syncFollower).
title: {en: A follower catches up, zh: Follower 追赶进度}
group: {en: More about the servers, zh: 深入了解服务器}
about:
  en: How a restarted server recovers the writes that it missed, message by message.
  zh: 重启的服务器如何一步步补上错过的写入。
servers: 3
steps:
  - title:
      en: Each server stores every change, called a transaction, in a log on disk.
      zh: 每次变更称为一个事务，每台服务器都把事务记在磁盘上的日志里。
    show: overview
    draw: [values, states, zxids]
    do: [start all, "A@3: create /x 5"]
    until: [3 is LEADING, all serve, all have committed /x, A receives Created]
  - title:
      en: Server 1 stops, and its log ends at zxid 1·2.
      zh: 服务器 1 停止运行，它的日志停在 zxid 1·2。
    show: overview
    do: stop 1
  - title:
      en: The other two servers commit x = 8, which gets zxid 1·3.
      zh: 另外两台提交了 x = 8，它的 zxid 是 1·3。
    show: overview
    do: "A: set -s /x 8"
    until: [A receives dataVersion = 1, 2 is ahead of 1, 2 and 3 have committed /x]
    question:
      ask:
        en: Server 1 restarts. When does it begin to serve clients?
        zh: 服务器 1 重启后，什么时候开始为客户端服务？
      answers:
        - {en: Immediately, zh: 立即开始}
        - {en: When it finds the leader, zh: 找到 Leader 之后}
        - {en: When it has caught up, zh: 赶上进度之后}
      right: 3
      why:
        en: "Before it accepts clients, it needs a DIFF: only the transactions that it has missed."
        zh: 它要先收到 DIFF，即自己错过的那些事务，才会接受客户端。
  - title:
      en: Server 1 restarts, finds the leader, and asks to join it with FOLLOWERINFO.
      zh: 服务器 1 重启后找到 Leader，发送 FOLLOWERINFO 请求加入。
    show: overview
    messages: [FOLLOWERINFO]
    do: start 1
    until: [1 is FOLLOWING, 1 has sent FOLLOWERINFO to 3]
  - title:
      en: The leader replies with LEADERINFO, which names its epoch.
      zh: Leader 回复 LEADERINFO，告知自己的纪元。
    show: overview
    messages: [LEADERINFO]
    until: 3 has sent LEADERINFO to 1
  - title:
      en: Server 1 accepts that epoch with ACKEPOCH, and reports its last zxid, 1·2.
      zh: 服务器 1 用 ACKEPOCH 接受这个纪元，并报告最后的 zxid：1·2。
    show: overview
    messages: [ACKEPOCH]
    until: 1 has sent ACKEPOCH to 3
  - title:
      en: The leader sends only the transaction that server 1 lacks, x = 8.
      zh: Leader 只发来服务器 1 缺少的事务，也就是 x = 8。
    show: overview
    messages: [DIFF]
    until: 3 has sent DIFF to 1
  - title:
      en: Server 1 stores that transaction in its log, and acknowledges it.
      zh: 服务器 1 把这个事务写入日志，然后回复确认。
    show: overview
    messages: [ACK]
    until: [1 has sent ACK to 3, all have the same log]
  - title:
      en: The leader sends UPTODATE, and server 1 begins to serve clients.
      zh: Leader 发来 UPTODATE，服务器 1 开始为客户端服务。
    show: overview
    messages: [UPTODATE]
    until: [3 has sent UPTODATE to 1, 1 serves, all have committed /x]
end: [3 is LEADING, all serve, all have the same log]
