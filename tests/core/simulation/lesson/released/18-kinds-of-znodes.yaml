# yaml-language-server: $schema=lesson.schema.json
title: {en: Ephemeral and sequential znodes, zh: 临时节点和顺序节点}
about:
  en: The two properties on which locks, queues and lists of members are built.
  zh: 锁、队列和成员列表所依赖的两种特性。
servers: 3
steps:
  - title: {en: Four kinds, zh: 四种节点}
    text:
      en: "A znode stays until somebody deletes it, or, with -e, only as long as the session that created it. With -s its parent puts a number of ten digits behind the name."
      zh: 节点一直存在，直到有人删除；加 -e 则只在创建它的会话期间存在。加 -s 时，父节点会在名字后面加上十位数字的编号。
    do: [start all, "A@1: create /work", "A: create -e /work/me", "A: create -s /work/task-", "A: create -s -e /work/task-"]
    until: [A is told /work/task-0000000002]
    slower: 30
    question:
      ask: {en: "A leaves. How many of the three children of /work stay?", zh: A 离开后，/work 的三个子节点还剩几个？}
      answers: ["0", "1", "2", "3"]
      right: 2
      why:
        en: Only the one that was created without -e stays. The numbers go on all the same.
        zh: 只有不带 -e 创建的那个留下。编号照样继续往下数。
  - title: {en: A leaves, zh: A 离开}
    text:
      en: With the session its ephemeral znodes go, at all servers. Had A's machine crashed, the same would happen once the session's timeout is over.
      zh: 会话结束，它的临时节点在所有服务器上一起消失。如果 A 的机器崩溃，则要等会话超时。
    do: ["A: quit", "B@1: ls /work"]
    until: ["B is told [task-0000000001]"]
  - title: {en: No children, zh: 不能有子节点}
    text:
      en: An ephemeral znode cannot have children.
      zh: 临时节点不能有子节点。
    do: ["B: create -e /work/b", "B: create /work/b/child"]
    until: [B is told Ephemerals cannot have children]
end: [all serve]
