# yaml-language-server: $schema=lesson.schema.json
# Source: Learner (registerWithLeader, syncWithLeader); LearnerHandler (run, syncFollower).
title: {en: A follower catches up, zh: Follower 追赶进度}
group: {en: Recovery, zh: 故障恢复}
about:
  en: How Zab synchronises a follower with its leader, from FOLLOWERINFO through DIFF to UPTODATE.
  zh: Zab 协议中 Follower 同步的全过程：从 FOLLOWERINFO、DIFF 到 UPTODATE。
servers: 3
steps:
  - title: {en: Three equal logs, zh: 三份相同的日志}
    text:
      en: Server 3 is the leader. A client has opened a session and created /a, so all three logs end at 1·2.
      zh: 服务器 3 是 Leader。客户端建立了会话，并创建了 /a，所以三份日志都以 1·2 结尾。
    show: logs
    do: [start all, "A@3: create /a"]
    until: [3 is LEADING, all serve, all have committed /a, A receives Created]
  - title: {en: Server 1 misses two writes, zh: 服务器 1 错过两次写入}
    text:
      en: Server 1 is stopped. The client creates /b and /c, and the other two servers commit them.
      zh: 服务器 1 停止运行。客户端创建了 /b 和 /c，由另外两台服务器提交。
    show: logs
    do: [stop 1, "A: create /b", "A: create /c"]
    until: [2 and 3 have committed /c, 1 has not logged /b, A receives Created /c]
    slower: 300
    question:
      ask:
        en: Server 1 restarts. When does it begin to serve clients?
        zh: 服务器 1 重启后，何时开始为客户端提供服务？
      answers:
        - {en: Immediately, zh: 立即开始}
        - {en: When it has found the leader, zh: 找到 Leader 之后}
        - {en: When it has caught up, zh: 赶上进度之后}
      right: 3
      why:
        en: >-
          Knowing the leader is not enough. A follower accepts clients only after it has synchronised its log
          with the leader.
        zh: 只知道谁是 Leader 还不够。Follower 必须先与 Leader 同步日志，才能接受客户端的连接。
  - title: {en: The follower connects, zh: Follower 连接 Leader}
    text:
      en: >-
        Server 1 restarts and learns from the replies to its vote that server 3 is the leader. It connects and
        sends FOLLOWERINFO, which contains its server ID and the latest epoch that it has accepted.
      zh: 服务器 1 重启，从其他服务器对选票的回复中得知服务器 3 是 Leader。它连接 Leader 并发送 FOLLOWERINFO，其中包含自己的服务器 ID 和接受过的最新纪元。
    show: logs
    messages: [FOLLOWERINFO]
    do: start 1
    until: [1 is FOLLOWING, 1 has sent FOLLOWERINFO to 3]
    slower: 1000
  - title: {en: They agree on the epoch, zh: 确认纪元}
    text:
      en: >-
        The leader replies with its epoch in LEADERINFO. Server 1 accepts it with ACKEPOCH, which also reports
        the last zxid in its log: 1·2.
      zh: Leader 用 LEADERINFO 回复自己的纪元。服务器 1 用 ACKEPOCH 表示接受，同时报告自己日志中最后的 zxid：1·2。
    show: logs
    messages: [LEADERINFO, ACKEPOCH]
    until: 1 has sent ACKEPOCH to 3
    slower: 1000
  - title: {en: The leader sends the difference, zh: Leader 发送差异}
    text:
      en: >-
        The leader finds 1·2 in its own log, so it sends a DIFF: only the transactions that server 1 lacks,
        1·3 and 1·4. It then sends NEWLEADER, which asks the follower to store them and to make the leader's
        epoch its current epoch.
      zh: Leader 在自己的日志中找到了 1·2，于是发送 DIFF，即只发送服务器 1 缺少的事务 1·3 和 1·4。随后它发送 NEWLEADER，要求 Follower 保存这些事务，并把 Leader 的纪元记为当前纪元。
    show: logs
    messages: [DIFF, NEWLEADER]
    until: [3 has sent DIFF to 1, 3 has sent NEWLEADER to 1, 1 has logged /c]
    slower: 1000
  - title: {en: The follower is up to date, zh: Follower 完成同步}
    text:
      en: >-
        Server 1 confirms with an ACK that everything is on its disk. The leader replies with UPTODATE, and
        server 1 begins to serve clients. After an election, every follower goes through these same steps.
      zh: 服务器 1 用 ACK 确认所有内容都已落盘。Leader 回复 UPTODATE，服务器 1 随即开始为客户端提供服务。每次选举之后，所有 Follower 都要经历同样的步骤。
    show: logs
    messages: [ACK, UPTODATE]
    until: [3 has sent UPTODATE to 1, 1 serves, all have committed /c]
    slower: 1000
end: [3 is LEADING, all serve, all have the same log]
