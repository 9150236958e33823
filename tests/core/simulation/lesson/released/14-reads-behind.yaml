# yaml-language-server: $schema=lesson.schema.json
title: {en: A read may be behind, zh: 读取可能滞后}
about:
  en: Why two clients can see different values, and what sync does.
  zh: 两个客户端为什么会看到不同的值，以及 sync 的作用。
servers: 3
steps:
  - title: {en: Two clients read, zh: 两个客户端读取}
    text:
      en: A is connected to 1, B to 2. Each server answers reads from its own memory, without asking anybody. That is why reads are quick.
      zh: A 连接到 1，B 连接到 2。每台服务器直接从自己的内存响应读取，不必询问其他服务器，所以读取很快。
    do: [start all, "A@1: create /price 10", "A: get /price", "B@2: ls /"]
    until: [A is told 10]
    slower: 50
  - title: {en: 1 hears nothing for a moment, zh: 1 暂时收不到消息}
    text:
      en: The link between 1 and the leader is cut for a moment. B writes a new value. 2 and 3 are enough to commit it. A reads at 1.
      zh: 1 和 Leader 之间的链路暂时中断。B 写入新值，2 和 3 足以提交。A 在 1 上读取。
    do: [cut 1 3, "B: set /price 20", "B: get /price", "A: get /price"]
    until: [B is told 20, A is told 10]
    question:
      ask: {en: "Is that a fault?", zh: 这是故障吗？}
      answers: [{en: "Yes", zh: 是}, {en: "No", zh: 不是}]
      right: 2
      why:
        en: ZooKeeper promises that all see the same changes in the same order, not at the same moment.
        zh: ZooKeeper 保证所有客户端以相同的顺序看到相同的更改，但不保证在同一时刻。
  - title: {en: Sync first, zh: 先同步再读取}
    text:
      en: The link is whole again. Who must not read an old value asks for sync first. It is answered once the server has everything that the leader had committed by then.
      zh: 链路恢复。如果必须读到最新的值，就先调用 sync。等服务器拿到 Leader 此前提交的全部内容后，sync 才会返回。
    do: [heal all, "A: sync /", "A: get /price"]
    until: [A is told 20]
end: [all have the same log]
