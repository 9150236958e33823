# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "Consistency Guarantees".
title: {en: Read a stale value, zh: 读到旧值}
group: {en: Exercises, zh: 练习}
about:
  en: Medium. Let one client read a value that another has already replaced.
  zh: 中等。让一个客户端读到已被别人改掉的值。
servers: 3
steps:
  - title: {en: Read a stale value, zh: 读到旧值}
    draw: [clients, values, states, zxids]
    setup: [start all, "A@3: create /x old", "B@1: ls /"]
    goals:
      - text:
          en: Commit x = new without server 1.
          zh: 绕过服务器 1，提交 x = new。
        when: [2 and 3 have committed /x, 3 is ahead of 1]
      - text:
          en: Let client B read x = old.
          zh: 让客户端 B 读到 x = old。
        when: [B receives old, 3 is ahead of 1]
    hints:
      - en: A follower answers reads by itself, without asking the leader.
        zh: Follower 自己回答读请求，不会去问 Leader。
      - en: Separate server 1 from the others, and act before it notices.
        zh: 把服务器 1 隔开，趁它还没察觉时行动。
    allow: [split, heal, "A: set /x new", "B: get /x"]
    fewest: 3
    solution: [split 1, "A: set /x new", "B: get /x"]
    success:
      en: Server 1 answered from its own copy, which had missed the write.
      zh: 服务器 1 用自己的副本作答，而副本错过了那次写入。
