# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Guarantees, Properties, and Definitions"; QuorumPeer (getCurrentEpoch).
title: {en: The parts of a zxid, zh: zxid 的组成}
group: {en: Reference, zh: 参考}
about:
  en: How transactions are numbered, and how the epoch in a zxid differs from a server's current epoch.
  zh: 事务如何编号，以及 zxid 中的纪元与服务器的当前纪元有何不同。
servers: 3
steps:
  - title: {en: An epoch and a counter, zh: 纪元和计数器}
    text:
      en: >-
        A zxid is a 64-bit number. The high 32 bits are the epoch of the leader that proposed the transaction,
        and the low 32 bits are a counter. The zxid of /one is 1·2, which ZooKeeper prints as 0x100000002.
      zh: zxid 是一个 64 位整数。高 32 位是提议该事务的 Leader 的纪元，低 32 位是计数器。/one 的 zxid 是 1·2，ZooKeeper 会把它显示为 0x100000002。
    show: logs
    do: [start all, "A@1: create /one", "A: stat /one"]
    until: [A receives cZxid 0x100000002, all have committed /one]
    question:
      ask:
        en: The leader crashes, and another is elected. What is the zxid of the next transaction?
        zh: Leader 崩溃后选出了新 Leader，下一个事务的 zxid 是多少？
      answers: [1·3, 2·1, 2·3]
      right: 2
      why:
        en: >-
          A new leader starts a new epoch and restarts the counter. Two leaders therefore never assign the
          same zxid.
        zh: 新 Leader 会开启新纪元，并让计数器从头开始。因此，两任 Leader 绝不会分配相同的 zxid。
  - title: {en: A server's current epoch, zh: 服务器的当前纪元}
    text:
      en: >-
        Server 2 is the new leader. Servers 1 and 2 now have the current epoch 2, that of the latest leader
        that they joined, but their logs still end at 1·2. Until its first write, an Apache leader reports the
        zxid 0x200000000, which is in no log.
      zh: 服务器 2 成为新 Leader。服务器 1 和服务器 2 的当前纪元是 2，即最近加入的那任 Leader 的纪元，但日志仍以 1·2 结尾。首次写入前，Apache 的 Leader 报告的 zxid 是 0x200000000，日志中没有它。
    show: logs
    do: crash 3
    until: [2 is LEADING, 1 and 2 serve, epoch is 2, A receives SyncConnected]
    within: 60 s
  - title: {en: The first transaction of epoch 2, zh: 纪元 2 的第一个事务}
    text:
      en: >-
        The client creates /two, which gets the zxid 2·1. Because the epoch is in the high bits, 2·1 is larger
        than every zxid of epoch 1. The zxids put all committed transactions in a single order.
      zh: 客户端创建 /two，它的 zxid 是 2·1。纪元位于高位，所以 2·1 大于纪元 1 的任何 zxid。这样，所有已提交的事务就有了唯一的先后顺序。
    show: logs
    do: ["A: create /two", "A: stat /two"]
    until: [A receives cZxid 0x200000001, 1 and 2 have committed /two]
    slower: 300
end: epoch is 2
