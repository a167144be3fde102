# yaml-language-server: $schema=.schemas/course.json
title: __TITLE__
description: Hands-on Docker Swarm lessons that run in your browser.
# logo: logo.svg

# Browsers store learners' work under this name. Don't change it once the course is published.
id: __ID__

parts:
  - title: Getting started
    lessons:
      # - swarmbox/first-swarm # includes one of Swarmbox's own lessons
      - first-service
      - first-stack
