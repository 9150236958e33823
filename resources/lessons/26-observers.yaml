# yaml-language-server: $schema=lesson.schema.json
# Source: Observers Guide, "Observers: Scaling ZooKeeper Without Hurting Write Performance"; Leader (inform).
title: {en: Observers, zh: 观察者}
group: {en: Reference, zh: 参考}
about:
  en: How to serve more clients without slowing down writes.
  zh: 如何服务更多客户端，又不拖慢写入。
servers: 3
observers: 2
steps:
  - title: {en: Two observers, zh: 两个观察者}
    text:
      en: >-
        Servers 4 and 5 are observers, in the OBSERVING state. An observer keeps a copy of the data and serves
        clients, as a follower does, but it does not vote.
      zh: 服务器 4 和服务器 5 是观察者 (Observer)，处于 OBSERVING 状态。观察者和 Follower 一样保存数据副本、为客户端提供服务，但不参与投票。
    show: votes
    do: start all
    until: [3 is LEADING, 4 and 5 are OBSERVING, all serve]
  - title: {en: A write through an observer, zh: 通过观察者写入}
    text:
      en: >-
        A client creates /app through server 5, which forwards the write to the leader. Observers receive no
        proposals, so the leader never waits for them. It sends them each committed transaction in an INFORM
        message.
      zh: 客户端通过服务器 5 创建 /app，服务器 5 把写入转发给 Leader。观察者不接收提议，所以 Leader 从不等待它们。事务提交之后，Leader 才用 INFORM 消息把它发给观察者。
    show: logs
    messages: [INFORM]
    do: "A@5: create /app"
    until: [A receives Created, 3 has sent INFORM to 4 and 5, all have committed /app]
    slower: 300
    question:
      ask:
        en: Servers 1 and 2 crash. Can the three remaining servers continue?
        zh: 服务器 1 和服务器 2 崩溃后，剩下的三台能继续提供服务吗？
      answers: [{en: "Yes", zh: 能}, {en: "No", zh: 不能}]
      right: 2
      why:
        en: >-
          Only voting servers count towards the quorum. It is 2 of 3 here, and only one voting server is left.
        zh: 只有参与投票的服务器才计入法定人数。这里需要三台中的两台，而有投票权的只剩一台。
  - title: {en: Two voting servers crash, zh: 两台投票服务器崩溃}
    text:
      en: >-
        Server 3 has lost its quorum and steps down. The observers stop serving too, and all three are
        LOOKING. Observers add capacity for reads, but they do not help the ensemble to tolerate failures.
      zh: 服务器 3 失去法定人数，不再担任 Leader。观察者也随之停止服务，三台都进入 LOOKING 状态。观察者能提高读取的吞吐量，但不能提高集群的容错能力。
    show: votes
    do: crash 1 2
    until: 3, 4 and 5 are LOOKING
    within: 60 s
    slower: 30
end: nobody is LEADING
