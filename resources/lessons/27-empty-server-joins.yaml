# yaml-language-server: $schema=lesson.schema.json
# Source: LearnerHandler (syncFollower); ZooKeeper Internals, "Leader Activation".
title: {en: A server with an empty disk, zh: 磁盘为空的服务器}
group: {en: Reference, zh: 参考}
about:
  en: How the leader uses SNAP to synchronise a server that is new or far behind.
  zh: Leader 如何用 SNAP 同步全新的或落后太多的服务器。
servers: 3
steps:
  - title: {en: Two servers have data, zh: 两台服务器已有数据}
    text:
      en: >-
        Servers 1 and 2 form a quorum, and a client has created /a and /b. Server 3 has never run, so its disk
        is empty.
      zh: 服务器 1 和服务器 2 达到了法定人数，客户端已经创建了 /a 和 /b。服务器 3 从未运行过，磁盘是空的。
    show: logs
    do: [start 1 2, "A@2: create /a", "A: create /b"]
    until: [2 is LEADING, 1 and 2 have committed /b]
    question:
      ask:
        en: Server 3 starts. What does the leader send it?
        zh: 服务器 3 启动后，Leader 会向它发送什么？
      answers:
        - {en: Every transaction so far, zh: 迄今为止的每个事务}
        - {en: A copy of all the data, zh: 全部数据的副本}
        - {en: Only new transactions, zh: 只发送今后的事务}
      right: 2
      why:
        en: >-
          A DIFF continues from the follower's last zxid. Server 3 has no transaction to continue from, so it
          gets the current data instead.
        zh: DIFF 要从 Follower 最后的 zxid 接着往下发。服务器 3 没有任何事务可以衔接，所以会直接得到当前的数据。
  - title: {en: The leader sends a snapshot, zh: Leader 发送快照}
    text:
      en: >-
        The leader sends SNAP, followed by a snapshot: a copy of all znodes and sessions as of 1·3. It does
        the same for a follower that has missed too many transactions for a list of them to be practical.
      zh: Leader 发送 SNAP，随后是一份快照，即截至 1·3 的全部节点和会话的副本。如果 Follower 缺少的事务太多，不适合逐个补发，Leader 也会这样做。
    show: logs
    messages: [SNAP]
    do: start 3
    until: 2 has sent SNAP to 3
    slower: 300
  - title: {en: The follower loads the snapshot, zh: Follower 载入快照}
    text:
      en: >-
        Server 3 replaces its data with the snapshot and begins to serve clients. It now has the result of
        every transaction up to 1·3, although it never received them one by one.
      zh: 服务器 3 用快照替换自己的数据，然后开始提供服务。虽然它从未逐个收到那些事务，但已经拥有截至 1·3 的所有事务的结果。
    show: logs
    until: [all serve, all have the same log]
    slower: 300
  - title: {en: The log continues, zh: 日志继续增长}
    text:
      en: >-
        The client creates /c, and server 3 logs it like any other follower. A server's data is always a
        snapshot plus the transactions that were logged after it.
      zh: 客户端创建 /c，服务器 3 和其他 Follower 一样把它记入日志。服务器的数据总是由一份快照加上此后记录的事务构成。
    show: logs
    do: "A: create /c"
    until: all have committed /c
    slower: 1000
end: [2 is LEADING, all serve, all have the same log]
