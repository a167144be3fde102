# yaml-language-server: $schema=.schemas/course.json
title: __TITLE__
description: __DESCRIPTION__
# logo: logo.svg

# Browsers store learners' work under this name. Don't change it once the course is published.
id: __ID__

parts:
  - title: __PART__
    lessons:
      # - swarmbox/first-swarm # includes one of Swarmbox's own lessons
      - first-service
      - first-stack
