# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (totalOrderPredicate, getPeerEpoch); LearnerHandler (syncFollower).
title: {en: "Epoch or zxid?", zh: 纪元还是 zxid？}
group: {en: Reference, zh: 参考}
about:
  en: An election in which one server has the larger zxid and the other has the larger current epoch.
  zh: 一台服务器的 zxid 更大，另一台的当前纪元更大，看看谁会当选。
servers: 3
steps:
  - title: {en: Three equal logs, zh: 三份相同的日志}
    text:
      en: >-
        Server 3 is the leader in epoch 1. A client has created /a, and all three logs end at 1·2.
      zh: 服务器 3 是纪元 1 的 Leader。客户端创建了 /a，三份日志都以 1·2 结尾。
    show: logs
    do: [start all, "A@3: create /a"]
    until: [3 is LEADING, all serve, all have committed /a, A receives Created]
  - title: {en: The leader is cut off, zh: Leader 被隔离}
    text:
      en: >-
        A partition cuts off server 3, and its client creates /half. Server 3 logs the write as 1·3, but it
        cannot commit it.
      zh: 网络分区隔离了服务器 3。客户端向它发起写入，创建 /half。服务器 3 将其记入日志，编号为 1·3，但无法提交。
    show: logs
    do: [split 3, "A: create /half"]
    until: [3 has logged /half, 1 and 2 have not logged /half]
    slower: 1000
  - title: {en: A new epoch without writes, zh: 没有写入的新纪元}
    text:
      en: >-
        Server 3 steps down. Servers 1 and 2 elect server 2, and their current epoch becomes 2. No client
        writes anything, so their logs still end at 1·2.
      zh: 服务器 3 主动退位。服务器 1 和服务器 2 选出服务器 2，它们的当前纪元变为 2。此后没有客户端写入，所以它们的日志仍以 1·2 结尾。
    show: logs
    until: [2 is LEADING, 1 and 2 serve, epoch is 2, 3 is LOOKING, 3 is ahead of 1 and 2]
    within: 60 s
    slower: 30
  - title: {en: All servers crash, zh: 所有服务器崩溃}
    text:
      en: >-
        All servers crash, and the network is repaired. Server 1 has the current epoch 2 and the last zxid
        1·2. Server 3 has the current epoch 1 and the last zxid 1·3.
      zh: 所有服务器都崩溃了，随后网络恢复。服务器 1 的当前纪元是 2，最后的 zxid 是 1·2。服务器 3 的当前纪元是 1，最后的 zxid 是 1·3。
    show: logs
    do: [crash all, heal all]
    until: all are CRASHED
    slower: 1000
    question:
      ask:
        en: Servers 1 and 3 start together. Which one becomes the leader?
        zh: 同时启动服务器 1 和服务器 3，哪一台会成为 Leader？
      answers: [{en: Server 1, zh: 服务器 1}, {en: Neither, zh: 都不会}, {en: Server 3, zh: 服务器 3}]
      right: 1
      why:
        en: >-
          Votes are compared by the server's current epoch first, not by the epoch inside its zxid. Server 1
          joined epoch 2, which server 3 missed.
        zh: 选票首先比较服务器的当前纪元，而不是 zxid 中的纪元。服务器 1 加入过纪元 2，而服务器 3 没有。
  - title: {en: The larger epoch wins, zh: 纪元大的胜出}
    text:
      en: >-
        Server 3 switches to server 1, despite its own larger zxid and ID. In epoch 2, a quorum agreed on a
        history that does not contain 1·3. That newer decision must not be reversed.
      zh: 尽管服务器 3 的 zxid 和 ID 都更大，它还是改投服务器 1。在纪元 2 中，过半的服务器已经认可了一份不含 1·3 的历史，这个更晚的决定不能被推翻。
    show: votes
    do: start 1 3
    until: 1 and 3 vote for 1
    slower: 1000
  - title: {en: The leader sends TRUNC, zh: Leader 发送 TRUNC}
    text:
      en: >-
        Server 1 is the leader, and its log ends at 1·2. It does not have /half, so it sends TRUNC to server
        3. Apache ZooKeeper does exactly the same.
      zh: 服务器 1 成为 Leader，它的日志以 1·2 结尾。它没有 /half，所以向服务器 3 发送 TRUNC。Apache ZooKeeper 的做法与此完全相同。
    show: logs
    messages: [TRUNC]
    until: [1 is LEADING, 1 has sent TRUNC to 3]
  - title: {en: The logs agree again, zh: 日志恢复一致}
    text:
      en: >-
        Server 3 has truncated its log, and both logs end at 1·2. The two servers now serve clients in epoch
        3.
      zh: 服务器 3 截断了日志，两份日志都以 1·2 结尾。现在两台服务器在纪元 3 中提供服务。
    show: logs
    until: [1 and 3 serve, epoch is 3, 3 has not logged /half, 1 and 3 have the same log]
    slower: 300
end: [1 is LEADING, 3 is FOLLOWING, 1 and 3 have the same log]
