# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (lookForLeader, receivedLeadingNotification).
title: {en: Five servers start one at a time, zh: 五台服务器依次启动}
group: {en: Leader election, zh: Leader 选举}
about:
  en: How the order in which servers start affects the result of the election.
  zh: 服务器的启动顺序如何影响选举结果。
servers: 5
steps:
  - title: {en: Server 1 starts, zh: 服务器 1 启动}
    text:
      en: >-
        This ensemble has five servers, but only server 1 is running. It votes for itself. One vote is not a
        quorum, so it stays LOOKING and resends its vote at growing intervals.
      zh: 这个集群有五台服务器，但只有服务器 1 在运行。它投给了自己。一票达不到法定人数，所以它保持 LOOKING 状态，不断重发选票，间隔越来越长。
    show: votes
    do: start 1
    until: [1 is LOOKING, 1 votes for 1, 300 ms have passed]
  - title: {en: Server 2 starts, zh: 服务器 2 启动}
    text:
      en: >-
        Neither server has any data, so the larger server ID wins, and server 1 switches to server 2. Both
        running servers agree, but two votes out of five are not a quorum.
      zh: 两台服务器都没有数据，服务器 ID 大的胜出，于是服务器 1 改投服务器 2。运行中的两台意见一致，但五台中只有两票，仍达不到法定人数。
    show: votes
    do: start 2
    until: [1 and 2 vote for 2, 1 and 2 are LOOKING, 300 ms have passed]
    slower: 300
    question:
      ask: {en: "Server 3 starts next. What happens?", zh: 接下来启动服务器 3，会发生什么？}
      answers:
        - {en: They wait for more servers, zh: 继续等待其他服务器}
        - {en: Server 2 is elected, zh: 服务器 2 当选}
        - {en: Server 3 is elected, zh: 服务器 3 当选}
      right: 3
      why:
        en: Server 3 has the largest ID of the running servers, and three votes out of five are a quorum.
        zh: 在运行中的服务器里，服务器 3 的 ID 最大，而五台中的三票已经达到法定人数。
  - title: {en: Server 3 starts, zh: 服务器 3 启动}
    text:
      en: >-
        Server 3 is a better candidate, so servers 1 and 2 switch to it. Three votes are a quorum, and the
        final wait of 200 ms begins.
      zh: 服务器 3 是更优的候选者，所以服务器 1 和服务器 2 都改投它。三票达到了法定人数，最后 200 ms 的等待开始。
    show: votes
    do: start 3
    until: ["1, 2 and 3 vote for 3", 3 has a majority, 6 ms have passed]
    slower: 1000
  - title: {en: The election ends, zh: 选举结束}
    text:
      en: >-
        No better vote has arrived, so server 3 is LEADING, and servers 1 and 2 are FOLLOWING. Three of the
        five servers are enough to serve clients.
      zh: 没有出现更优的选票，于是服务器 3 进入 LEADING 状态，服务器 1 和服务器 2 进入 FOLLOWING 状态。五台中有三台，就足以提供服务。
    show: votes
    until: [3 is LEADING, "1, 2 and 3 serve"]
    question:
      ask:
        en: Servers 4 and 5 start now. Which server is the leader afterwards?
        zh: 现在再启动服务器 4 和服务器 5，之后谁是 Leader？
      answers:
        - {en: Server 1, zh: 服务器 1}
        - {en: Server 2, zh: 服务器 2}
        - {en: Server 3, zh: 服务器 3}
        - {en: Server 4, zh: 服务器 4}
        - {en: Server 5, zh: 服务器 5}
      right: 3
      why:
        en: >-
          A leader keeps its role for as long as a quorum follows it. Server IDs are compared only during an
          election.
        zh: 只要跟随者达到法定人数，Leader 就不会更换。只有在选举期间才比较服务器 ID。
  - title: {en: Server 4 joins, zh: 服务器 4 加入}
    text:
      en: >-
        Server 4 starts and votes for itself, but the election is over. The other servers reply that server 3
        is the leader. Once a quorum has said so, including the leader itself, server 4 becomes a follower.
      zh: 服务器 4 启动后也先投自己，但选举已经结束。其他服务器回复说，服务器 3 是 Leader。当这样的回复达到法定人数，并且包括 Leader 自己的回复时，服务器 4 就成为 Follower。
    show: timeline
    do: start 4
    until: 4 is FOLLOWING
    slower: 1000
  - title: {en: Server 5 joins, zh: 服务器 5 加入}
    text:
      en: >-
        Server 5 also becomes a follower, although it has the largest ID. The rule that the largest ID wins
        applies only to the servers that take part in the election.
      zh: 服务器 5 的 ID 最大，但它同样成为 Follower。“ID 最大者当选”这条规则，只适用于参加了选举的服务器。
    show: votes
    do: start 5
    until: [5 is FOLLOWING, all serve]
end: [3 is LEADING, "1, 2, 4 and 5 are FOLLOWING", all serve, epoch is 1]
