# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Leader Activation"; LearnerHandler (syncFollower, queueCommittedProposals).
title: {en: An old leader returns, zh: 旧 Leader 归来}
group: {en: Reference, zh: 参考}
about:
  en: Why a partition causes no split brain, and what happens to a write that only the old leader logged.
  zh: 网络分区为什么不会造成脑裂，只记在旧 Leader 日志里的写入又会怎样。
servers: 3
steps:
  - title: {en: Three equal logs, zh: 三份相同的日志}
    text:
      en: >-
        Server 3 is the leader in epoch 1. A client that is connected to it has created /a, and all three logs
        end at 1·2.
      zh: 服务器 3 是纪元 1 的 Leader。连接到它的客户端创建了 /a，三份日志都以 1·2 结尾。
    show: logs
    do: [start all, "A@3: create /a"]
    until: [3 is LEADING, all serve, all have committed /a, A receives Created]
  - title: {en: The leader is cut off, zh: Leader 被隔离}
    text:
      en: >-
        A partition cuts off server 3, which has not noticed yet. Its client creates /half. Server 3 logs the
        write as 1·3, but the PROPOSAL reaches no follower. The write is not committed, and the client gets no
        response.
      zh: 网络分区隔离了服务器 3，但它还没有察觉。客户端向它发起写入，创建 /half。服务器 3 将其记入日志，编号为 1·3，但 PROPOSAL 到不了任何 Follower。这次写入没有提交，客户端也收不到响应。
    show: logs
    messages: [PROPOSAL]
    do: [split 3, "A: create /half"]
    until: [3 has logged /half, 1 and 2 have not logged /half, A receives nothing]
    slower: 1000
  - title: {en: The majority elects a new leader, zh: 多数派选出新 Leader}
    text:
      en: >-
        After a timeout, servers 1 and 2 elect server 2, and server 3 steps down. Even if two servers briefly
        claim to be the leader, only the one with a quorum can commit anything.
      zh: 超时之后，服务器 1 和服务器 2 选出服务器 2，服务器 3 则主动退位。即使短时间内有两台服务器都自认为是 Leader，也只有达到法定人数的一方能够提交事务。
    show: votes
    until: [2 is LEADING, 1 and 2 serve, epoch is 2, 3 is LOOKING]
    within: 60 s
    slower: 30
  - title: {en: The logs diverge, zh: 日志出现分歧}
    text:
      en: >-
        Servers 1 and 2 are in epoch 2, and no client has written anything since. Their logs end at 1·2, but
        the log of server 3 has one more entry: /half.
      zh: 服务器 1 和服务器 2 已进入纪元 2，此后还没有客户端写入。它们的日志以 1·2 结尾，而服务器 3 的日志多出一条记录：/half。
    show: logs
    until: [3 is ahead of 1 and 2, 3 has logged /half]
    slower: 300
    question:
      ask: {en: "The network is repaired. What happens to /half?", zh: 网络恢复后，/half 会怎样？}
      answers:
        - {en: All servers get it, zh: 所有服务器都会得到它}
        - {en: It is removed, zh: 被删除}
        - {en: Only server 3 keeps it, zh: 只保留在服务器 3 上}
      right: 2
      why:
        en: >-
          A follower must adopt the leader's log, and the new leader does not have /half. No client was ever
          told that this write had succeeded.
        zh: Follower 的日志必须以 Leader 为准，而新 Leader 没有 /half。这次写入也从未向客户端返回成功。
  - title: {en: The leader sends TRUNC, zh: Leader 发送 TRUNC}
    text:
      en: >-
        Server 3 logged /half, but no other server received it. The new leader does not have that entry, so it
        sends TRUNC, which tells server 3 to truncate its log after 1·2.
      zh: 服务器 3 记录了 /half，但其他服务器都没有收到。新 Leader 没有这条记录，所以发送 TRUNC，要求服务器 3 截断日志，删除 1·2 之后的内容。
    show: logs
    messages: [TRUNC]
    do: heal all
    until: [3 is FOLLOWING, 2 has sent TRUNC to 3]
    within: 90 s
    slower: 300
  - title: {en: The logs agree again, zh: 日志恢复一致}
    text:
      en: >-
        Server 3 has removed the entry, and all three logs end at 1·2 again. Apache ZooKeeper does the same
        in this situation.
      zh: 服务器 3 删除了那条记录，三份日志又都以 1·2 结尾。在这种情况下，Apache ZooKeeper 的做法完全相同。
    show: logs
    until: [all serve, 3 has not logged /half, all have the same log]
    slower: 300
  - title: {en: If the write had come first, zh: 如果写入发生得更早}
    text:
      en: >-
        Another client creates /new. If that had happened before server 3 returned, Apache ZooKeeper would
        have sent it a snapshot, whereas Vivarium would still truncate its log. The resulting data is the same.
      zh: 另一个客户端创建了 /new。如果这次写入发生在服务器 3 归来之前，Apache ZooKeeper 会向它发送快照，而 Vivarium 仍会截断它的日志。两种做法得到的数据相同。
    show: logs
    do: "B@2: create /new"
    until: all have committed /new
    slower: 300
end: [2 is LEADING, 3 is FOLLOWING, all have the same log, all have not logged /half]
