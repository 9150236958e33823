# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (lookForLeader, receivedLeadingNotification).
title: {en: Five servers start one at a time, zh: 五台服务器依次启动}
group: {en: More about the servers, zh: 深入了解服务器}
about:
  en: How the order in which servers start decides the election.
  zh: 服务器的启动顺序如何决定选举结果。
servers: 5
steps:
  - title:
      en: Each of these five servers reads its ID from a file named myid.
      zh: 这五台服务器各有一个 ID，写在各自的 myid 文件里。
    show: overview
    draw: [states]
  - title:
      en: Server 1 starts and votes for itself, and is LOOKING for a leader.
      zh: 服务器 1 启动，先投自己一票。它正在寻找 Leader，状态是 LOOKING。
    show: overview
    do: start 1
    until: [1 is LOOKING, 1 votes for 1, 300 ms have passed]
  - title:
      en: Server 2 starts, and its larger ID wins the vote of server 1.
      zh: 服务器 2 启动。它的 ID 更大，所以服务器 1 改投它。
    show: overview
    messages: [VOTE]
    do: start 2
    until: [1 and 2 vote for 2, 1 and 2 are LOOKING]
  - title:
      en: Two votes out of five are not a quorum, so nobody leads yet.
      zh: 五台中只有两票，没有过半，所以还选不出 Leader。
    show: overview
    until: [1 and 2 are LOOKING, 300 ms have passed]
    question:
      ask:
        en: Server 3 starts next. What happens?
        zh: 接下来启动服务器 3，会发生什么？
      answers:
        - {en: They keep waiting, zh: 继续等待}
        - {en: Server 2 is elected, zh: 服务器 2 当选}
        - {en: Server 3 is elected, zh: 服务器 3 当选}
      right: 3
      why:
        en: Server 3 has the largest ID of the running servers, and three votes are a quorum.
        zh: 在运行的服务器中，服务器 3 的 ID 最大，而三票已经过半。
  - title:
      en: Server 3 starts, and both other servers change their votes to it.
      zh: 服务器 3 启动，另外两台都改投它。
    show: overview
    messages: [VOTE]
    do: start 3
    until: "1, 2 and 3 vote for 3"
  - title:
      en: Three votes are a quorum, so server 3 becomes the leader.
      zh: 三票已经过半，服务器 3 成为 Leader。
    show: overview
    until: [3 is LEADING, "1, 2 and 3 serve"]
    question:
      ask:
        en: Servers 4 and 5 start now. Does the leader change?
        zh: 现在启动服务器 4 和 5，Leader 会换吗？
      answers:
        - {en: "No, it stays", zh: 不会换}
        - {en: "Yes, the largest ID wins", zh: 会，ID 最大的当选}
      right: 1
      why:
        en: Servers compare their IDs only during an election, and this election is over.
        zh: 只有选举时才比较 ID，而这次选举已经结束了。
  - title:
      en: Server 4 starts, learns that a leader exists, and follows it.
      zh: 服务器 4 启动，得知已经有了 Leader，就直接跟随它。
    show: overview
    do: start 4
    until: [4 is FOLLOWING, 4 serves]
  - title:
      en: Server 5 also becomes a follower, although it has the largest ID.
      zh: 服务器 5 的 ID 虽然最大，也只能成为 Follower。
    show: overview
    do: start 5
    until: [5 is FOLLOWING, all serve]
end: [3 is LEADING, "1, 2, 4 and 5 are FOLLOWING", all serve, epoch is 1]
