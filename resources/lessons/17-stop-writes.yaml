# yaml-language-server: $schema=lesson.schema.json
# Source: Administrator's Guide, "Clustered (Multi-Server) Setup".
title: {en: Stop all writes with the fewest crashes, zh: 用最少的宕机让写入全部停止}
group: {en: Exercises, zh: 练习}
about:
  en: Easy. Find out how many failures five servers survive.
  zh: 简单。看看五台服务器能承受几台宕机。
servers: 5
steps:
  - title: {en: Stop all writes with the fewest crashes, zh: 用最少的宕机让写入全部停止}
    draw: [states, epochs]
    setup: [start all]
    goals:
      - text:
          en: Leave the ensemble without a leader, so that nobody can write.
          zh: 让集群没有 Leader，谁也无法写入。
        when: [nobody is LEADING]
    hints:
      - en: As long as a quorum is running, it replaces a crashed leader.
        zh: 只要还有过半的服务器在运行，就能选出新的 Leader。
      - en: A leader may need some time to notice that it has lost its quorum.
        zh: Leader 可能要过一会儿才发现支持者已不过半。
    allow: [crash]
    fewest: 3
    solution: [crash 5, crash 4, crash 3]
    success:
      en: Two of five servers are not a quorum, so they cannot elect a leader.
      zh: 五台中只剩两台，不过半，选不出 Leader。
