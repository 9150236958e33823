# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Summary" (a new leader commits the uncommitted proposals that it has).
title: {en: An unacknowledged write, zh: 未经确认的写入}
group: {en: Recovery, zh: 故障恢复}
about:
  en: Only the leader logs a write, and then every server crashes before there is a new leader.
  zh: 一次写入只记在 Leader 的日志里，而新 Leader 产生之前，所有服务器都崩溃了。
servers: 3
steps:
  - title: {en: Three equal logs, zh: 三份相同的日志}
    text:
      en: >-
        This lesson starts like the previous one. Server 3 is the leader, a client has created /a, and all
        three logs end at 1·2.
      zh: 本课的开头与上一课相同。服务器 3 是 Leader，客户端创建了 /a，三份日志都以 1·2 结尾。
    show: logs
    do: [start all, "A@3: create /a"]
    until: [3 is LEADING, all serve, all have committed /a, A receives Created]
  - title: {en: The leader is cut off, zh: Leader 被隔离}
    text:
      en: >-
        A partition cuts off server 3, and its client creates /half. Server 3 logs the write as 1·3, but no
        follower receives the PROPOSAL, so none acknowledges it.
      zh: 网络分区隔离了服务器 3，客户端向它发起写入，创建 /half。服务器 3 将其记入日志，编号为 1·3，但没有 Follower 收到 PROPOSAL，所以也没有任何确认。
    show: logs
    messages: [PROPOSAL]
    do: [split 3, "A: create /half"]
    until: [3 has logged /half, 1 and 2 have not logged /half, A receives nothing]
    slower: 1000
  - title: {en: A power failure, zh: 突然断电}
    text:
      en: >-
        This time, all servers crash before servers 1 and 2 can elect a new leader. The client loses its
        connection without a response to its write. The network is then repaired.
      zh: 这一次，服务器 1 和服务器 2 还没来得及选出新 Leader，所有服务器就都崩溃了。客户端没等到写入的响应，连接就断开了。随后网络恢复。
    show: logs
    do: [crash all, heal all]
    until: [all are CRASHED, A receives Disconnected]
    slower: 1000
    question:
      ask:
        en: Servers 1 and 3 start together. What happens to /half?
        zh: 同时启动服务器 1 和服务器 3，/half 会怎样？
      answers:
        - {en: It is committed, zh: 被提交}
        - {en: It is removed, zh: 被删除}
        - {en: It stays uncommitted, zh: 一直保持未提交}
      right: 1
      why:
        en: Server 3 has the larger zxid, so it wins the election. A new leader commits everything in its log.
        zh: 服务器 3 的 zxid 更大，所以会当选。新 Leader 会提交自己日志中的全部事务。
  - title: {en: The old leader wins, zh: 原来的 Leader 当选}
    text:
      en: >-
        Both servers have epoch 1, so the zxid decides, and 1·3 beats 1·2. The election compares the last
        logged zxid. It does not matter whether that transaction was committed.
      zh: 两台服务器的纪元都是 1，所以比较 zxid，1·3 胜过 1·2。选举比较的是日志中最后的 zxid，与这个事务是否已经提交无关。
    show: votes
    do: start 1 3
    until: 1 and 3 vote for 3
    slower: 1000
  - title: {en: The write is committed, zh: 写入被提交}
    text:
      en: >-
        Server 3 sends /half to server 1 in a DIFF, and the write is committed after all. An unacknowledged
        write survives if the next leader has it, and is removed if the next leader does not.
      zh: 服务器 3 通过 DIFF 把 /half 发给服务器 1，这次写入最终还是提交了。未经确认的写入是去是留，取决于下一任 Leader 的日志中有没有它。
    show: logs
    messages: [DIFF]
    until:
      - 3 is LEADING
      - 3 has sent DIFF to 1
      - 1 and 3 serve
      - 1 and 3 have committed /half
      - A receives SyncConnected
    within: 60 s
  - title: {en: The client must check, zh: 客户端必须自行检查}
    text:
      en: >-
        Client A reconnects and finds that /half exists, although it never received a success response. After
        a lost connection, a write may or may not have happened. A client must check before it retries.
      zh: 客户端 A 重新连接后发现 /half 已经存在，尽管它从未收到成功的响应。连接断开时，写入可能成功，也可能失败，所以客户端必须先检查，再决定是否重试。
    show: clients
    do: "A: ls /"
    until: A receives half
    slower: 300
    labels:
      A: {en: checks the result, zh: 检查写入结果}
end: [3 is LEADING, 1 and 3 have committed /half]
