# yaml-language-server: $schema=lesson.schema.json
# Source: Leader (lead); LearnerHandler (syncFollower); ZooKeeper Internals, "Leader Activation".
title: {en: A partition, zh: 网络分区}
group: {en: Start here, zh: 从这里开始}
about:
  en: Why only one side of a split network can write, which prevents a split brain.
  zh: 网络断成两半时，为什么只有一边能写入，不会出现脑裂。
servers: 3
steps:
  - title:
      en: Client A uses the leader, and client B uses server 2.
      zh: 客户端 A 连着 Leader，客户端 B 连着服务器 2。
    show: overview
    do: [start all, "A@3: create /x 5", "B@2: get /x"]
    until: [3 is LEADING, all have committed /x, all have the same log, B receives 5, 10 ms have passed]
  - title:
      en: A network failure, called a partition, separates the leader from its followers.
      zh: 网络故障把 Leader 和 Follower 隔开了，这叫网络分区。
    show: overview
    do: split 3
  - title:
      en: Client A sends x = 7 to the leader, which has noticed nothing yet.
      zh: Leader 还没察觉，这时客户端 A 发来了 x = 7。
    show: overview
    do: "A: set /x 7"
    until: [3 has sent PROPOSAL, 3 is ahead of 1 and 2]
  - title:
      en: The leader proposes the write, but no follower receives it.
      zh: Leader 发出提议，可是哪个 Follower 都收不到。
    show: overview
    messages: [PROPOSAL]
    question:
      ask: {en: "Can server 3 commit x = 7?", zh: 服务器 3 能提交 x = 7 吗？}
      answers: [{en: "Yes, it is the leader", zh: 能，它是 Leader}, {en: "No, it has no quorum", zh: 不能，它凑不够法定人数}]
      right: 2
      why:
        en: Only one of three servers has stored the write. Even a leader needs a quorum.
        zh: 三台中只有一台存了这次写入。就算是 Leader，不过半也不能提交。
  - title:
      en: The followers receive no heartbeats, so after the timeout they start an election.
      zh: 两个 Follower 收不到心跳，超时后发起选举。
    show: overview
    until: 1 and 2 are in round 2
  - title:
      en: They elect server 2, so two servers lead, but only one has a quorum.
      zh: 它们选出了服务器 2。现在有两个 Leader，但只有一个得到过半支持。
    show: overview
    until: [2 is LEADING, 1 and 2 serve, 500 ms have passed]
  - title:
      en: Server 3 has lost its quorum, so it steps down and disconnects its client.
      zh: 服务器 3 凑不够法定人数，只好退位，并断开自己的客户端。
    show: overview
    until: [3 is LOOKING, 3000 ms have passed]
  - title:
      en: The larger side keeps working, and commits x = 9 for client B.
      zh: 过半的一边照常工作，提交了客户端 B 写入的 x = 9。
    show: overview
    do: "B: set -s /x 9"
    until: [B receives dataVersion = 1, 1 and 2 have committed /x]
  - title:
      en: The network recovers, and server 3 finds the new leader.
      zh: 网络恢复了，服务器 3 找到了新 Leader。
    show: overview
    do: heal all
    until: 3 is FOLLOWING
    within: 90 s
  - title:
      en: Server 3 discards x = 7, which was never committed, and copies x = 9.
      zh: 服务器 3 丢弃从未提交的 x = 7，换成 x = 9。
    show: overview
    messages: [TRUNC]
    until: [all serve, all have the same log, all have committed /x]
  - title:
      en: Both sides committing different writes is called a split brain, and quorums prevent it.
      zh: 两边各自提交不同的写入，叫做“脑裂”。必须过半，就杜绝了脑裂。
    show: overview
    until: 1000 ms have passed
  - title: {en: Make a logged write disappear, zh: 让已存下的写入消失}
    draw: [clients, values, states]
    setup: [start all, "A@3: create /x 5"]
    goals:
      - text:
          en: Let only server 3 store y = 7.
          zh: 只让服务器 3 存下 y = 7。
        when: [3 has logged /y, 1 and 2 have not logged /y]
      - text:
          en: Let the other two elect a new leader.
          zh: 让另外两台选出新的 Leader。
        when: [2 is LEADING, 1 and 2 serve, 1 and 2 have not logged /y]
      - text:
          en: Make server 3 discard y = 7.
          zh: 让服务器 3 丢弃 y = 7。
        when: [all serve, all have not logged /y]
    hints:
      - en: Separate the leader from its followers, and write before it notices.
        zh: 把 Leader 和 Follower 隔开，趁它还没察觉时写入。
      - en: Servers need time to notice a partition, and to find each other again.
        zh: 服务器发现分区、重新找到彼此都需要时间，请等一等。
    allow: [split, heal, "A: create /y 7"]
    fewest: 3
    solution: [split 3, "A: create /y 7", wait, heal all, wait]
    success:
      en: No quorum had stored y = 7, so it was never committed.
      zh: 存下 y = 7 的服务器没有过半，所以它从未提交。
end: [2 is LEADING, all serve, all have the same log]
