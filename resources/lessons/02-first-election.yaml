# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (lookForLeader, totalOrderPredicate); ZooKeeper Internals, "Leader Activation".
title: {en: An election, zh: 一次选举}
group: {en: Start here, zh: 从这里开始}
about:
  en: How servers that have no leader agree on one.
  zh: 没有 Leader 时，服务器们如何选出一个。
servers: 3
# With this seed, server 1 changes its vote before server 2 does.
seed: 2
steps:
  - title:
      en: These three new servers form a group, which is called an ensemble.
      zh: 这三台新服务器组成一组，叫做集群 (ensemble)。
    show: overview
    draw: []
  - title:
      en: They start without a leader, so each one votes for itself.
      zh: 刚启动时还没有 Leader，每台服务器都先投自己一票。
    show: overview
    draw: [states]
    do: start all
    until: all are LOOKING
  - title:
      en: The server with the newest data wins, and the larger ID breaks a tie.
      zh: 规则是：谁的数据最新就选谁；一样新，就选 ID 大的。
    show: overview
    draw: [states, values]
    question:
      ask: {en: "No server has any data yet. Which one wins?", zh: 三台都还没有数据，谁会当选？}
      answers: [{en: Server 1, zh: 服务器 1}, {en: Server 2, zh: 服务器 2}, {en: Server 3, zh: 服务器 3}]
      right: 3
      why:
        en: Their data is equally new, so the largest ID wins.
        zh: 三台的数据不分新旧，所以 ID 最大的当选。
  - title:
      en: Server 1 learns that server 3 is a better candidate, and changes its vote.
      zh: 服务器 1 得知服务器 3 更合适，于是改投它。
    show: overview
    messages: [VOTE]
    until: 1 votes for 3
  - title:
      en: Server 2 does the same, so all three now have the colour of server 3.
      zh: 服务器 2 也改投了。支持谁就显示谁的颜色，现在三台同色。
    show: overview
    messages: [VOTE]
    until: all vote for 3
  - title:
      en: A quorum agrees, and no better vote arrives, so server 3 leads.
      zh: 得票过半，稍等片刻也没有更好的选票，服务器 3 当选。
    show: overview
    until: [3 is LEADING, all serve]
  - title:
      en: A leader's term is called an epoch, and each new leader increases it.
      zh: Leader 的任期叫做纪元 (epoch)，每换一任，纪元就增大。
    show: overview
    draw: [states, epochs]
  - title:
      en: Now clients can connect to any server, and write.
      zh: 现在，客户端连上任何一台服务器都可以写入了。
    show: overview
    draw: [clients, states, values]
    do: "A@1+: create /x 5"
    until: [A receives Created, all have committed /x]
  - title:
      en: "Each change has a number, its zxid: here epoch 1, and the second change."
      zh: 每次变更都有一个编号，叫做 zxid：这里是纪元 1 的第二次变更。
    show: overview
    draw: [clients, states, values, zxids]
  - title:
      en: Connecting the client was the first change, and this new write is the third.
      zh: 客户端建立连接是第一次变更，现在这次写入是第三次。
    show: overview
    do: "A: set -s /x 8"
    until: [A receives dataVersion = 1, all have the same log, all have committed /x]
  - title: {en: Make server 2 the leader, zh: 让服务器 2 当选}
    draw: [states, epochs]
    setup: []
    goals:
      - text:
          en: Start servers so that server 2 wins the election.
          zh: 启动服务器，让服务器 2 赢得选举。
        when: [2 is LEADING, 2 serves]
    hints:
      - en: An election needs a quorum, but not every server.
        zh: 选举只要过半就行，不必每台都参加。
      - en: Server 3 wins every tie, so leave it stopped.
        zh: 数据一样新时总是服务器 3 获胜，所以别启动它。
    allow: [start]
    fewest: 2
    solution: [start 1, start 2]
    success:
      en: Two servers are a quorum, and server 2 has the larger ID of the two.
      zh: 两台已经过半，其中服务器 2 的 ID 更大。
end: [3 is LEADING, all serve, epoch is 1]
