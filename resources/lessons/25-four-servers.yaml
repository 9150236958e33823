# yaml-language-server: $schema=lesson.schema.json
# Source: Administrator's Guide, "Clustered (Multi-Server) Setup" and "Cross Machine Requirements".
title: {en: An ensemble of four, zh: 四台服务器的集群}
group: {en: Reference, zh: 参考}
about:
  en: A network partition shows why ensembles usually have an odd number of servers.
  zh: 通过一次网络分区，说明集群为什么通常使用奇数台服务器。
servers: 4
steps:
  - title: {en: Four servers, zh: 四台服务器}
    text:
      en: >-
        An ensemble can have an even number of servers. We will test this one with a partition: a network
        failure that splits the servers into groups that cannot reach each other.
      zh: 集群的服务器数量也可以是偶数。我们用一次网络分区来考验这个集群。网络分区是指网络故障把服务器分成几组，各组之间互不连通。
    show: votes
    do: start all
    until: [4 is LEADING, all serve]
    question:
      ask:
        en: A partition separates servers 1 and 2 from servers 3 and 4. Which side keeps serving?
        zh: 网络分区把服务器 1、2 与服务器 3、4 隔开，哪一边能继续提供服务？
      answers:
        - {en: The leader's side, zh: Leader 所在的一边}
        - {en: Both sides, zh: 两边都能}
        - {en: Neither side, zh: 两边都不能}
      right: 3
      why:
        en: >-
          Half of the servers is not a quorum. With an odd number of servers, a split into two groups always
          leaves one group with a quorum.
        zh: 恰好一半达不到法定人数。如果服务器总数是奇数，分成两组时总有一组能达到法定人数。
  - title: {en: Two against two, zh: 两台对两台}
    text:
      en: >-
        Neither side has the quorum of three servers. After a timeout, the leader steps down, and the
        followers on the other side stop waiting for it. All four servers are LOOKING.
      zh: 两边都达不到三台的法定人数。超时之后，Leader 主动退位，另一边的 Follower 也不再等待它。四台服务器都处于 LOOKING 状态。
    show: votes
    do: split 1 2
    until: [all are LOOKING, 1 and 2 vote for 2, 3 and 4 vote for 4]
    within: 60 s
    slower: 30
  - title: {en: The network is repaired, zh: 网络恢复}
    text:
      en: >-
        The network is repaired, and the servers elect a leader. Four servers tolerate only one failure, as
        three do, but every write needs one more acknowledgement. That is why odd numbers are recommended.
      zh: 网络恢复后，服务器重新选出 Leader。四台服务器和三台一样，只能容忍一台故障，每次写入却要多等一个确认。因此建议使用奇数台服务器。
    show: votes
    do: heal all
    until: [4 is LEADING, all serve]
    within: 2 min
end: [4 is LEADING, all serve, all have the same log]
