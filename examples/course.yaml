# yaml-language-server: $schema=../public/schemas/course.json
title: Hardening your services
parts:
  - title: Limit the damage
    lessons: [non-root, read-only, limits]
