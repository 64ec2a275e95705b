apiVersion: v2
name: shop
description: The chart that the demo of the Component operator installs
version: 1.0.0
appVersion: "1"
