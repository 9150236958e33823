# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (lookForLeader, totalOrderPredicate); ZooKeeper Internals, "Leader Activation".
title: {en: Three servers elect a leader, zh: 三台服务器选举 Leader}
group: {en: Leader election, zh: Leader 选举}
about:
  en: The first election of a new ensemble in detail, with the contents of each vote.
  zh: 详解新集群的第一次选举，以及每张选票的内容。
servers: 3
steps:
  - title: {en: An ensemble, zh: 集群}
    text:
      en: >-
        A ZooKeeper ensemble is a group of servers that store the same data. Each has a unique server ID,
        which is set in its myid file. Before they can serve clients, they must elect a leader: the one server
        that puts all writes in order.
      zh: ZooKeeper 集群是一组保存相同数据的服务器。每台服务器都有唯一的服务器 ID，写在它的 myid 文件中。为客户端提供服务之前，它们必须先选出 Leader，由它统一决定所有写入的顺序。
    show: votes
  - title: {en: Each server votes for itself, zh: 每台服务器先投自己}
    text:
      en: >-
        A server that has no leader is LOOKING, and first votes for itself. Its vote shows how recent its data
        is: the epoch increases with each new leader, and the zxid is the ID of the last write. New servers
        start with both at zero.
      zh: 还没有找到 Leader 的服务器处于 LOOKING 状态，它先投自己一票。选票用两个数表示数据的新旧：纪元 (epoch) 每选出一任新 Leader 就会增大，zxid 是最后一次写入的编号。新服务器的这两个数都是零。
    show: votes
    messages: [VOTE]
    do: start all
    until: all are LOOKING
    slower: 1000
    question:
      ask: {en: "Which server will become the leader?", zh: 哪台服务器会成为 Leader？}
      answers: [{en: Server 1, zh: 服务器 1}, {en: Server 2, zh: 服务器 2}, {en: Server 3, zh: 服务器 3}]
      right: 3
      why:
        en: >-
          The server with the most recent data wins. None of these servers has any data yet, so the largest
          server ID breaks the tie.
        zh: 数据最新的服务器胜出。这三台服务器都还没有数据，不分先后，所以服务器 ID 最大的当选。
  - title: {en: Servers change their votes, zh: 改投更优的候选者}
    text:
      en: >-
        A server switches to any better candidate. The larger epoch wins, then the larger zxid, and then the
        larger server ID. Here only the IDs differ, so servers 1 and 2 now vote for server 3.
      zh: 服务器发现更优的候选者，就会改投。比较时先看纪元，再看 zxid，最后看服务器 ID，大的胜出。这里只有服务器 ID 不同，所以服务器 1 和服务器 2 都改投服务器 3。
    show: votes
    until: all vote for 3
    slower: 1000
  - title: {en: A quorum decides, zh: 过半即当选}
    text:
      en: >-
        A candidate needs the votes of a quorum: more than half of all servers, here 2 of 3. After a final
        wait of 200 ms for a better vote, server 3 is LEADING. The other servers are its followers, in the
        FOLLOWING state.
      zh: 候选者的得票必须达到法定人数 (quorum)，即超过总数的一半，这里是两票。最后再等 200 ms，仍没有更优的选票，服务器 3 就进入 LEADING 状态。其余服务器成为 Follower（跟随者），进入 FOLLOWING 状态。
    show: votes
    until: [3 is LEADING, 1 and 2 are FOLLOWING]
  - title: {en: The ensemble serves clients, zh: 集群开始提供服务}
    text:
      en: >-
        The new leader starts epoch 1, and makes sure that its followers have the same data as it has. Only
        then do the servers accept clients. The zxid, shown as epoch·counter, stays 0·0 until the first write.
      zh: 新 Leader 开启纪元 1，并确保各个 Follower 的数据与自己一致。完成之后，服务器才开始接受客户端的连接。zxid 写作“纪元·计数器”，在第一次写入之前一直是 0·0。
    show: votes
    until: [all serve, epoch is 1]
    slower: 300
end: [3 is LEADING, 1 and 2 are FOLLOWING, all serve, epoch is 1]
