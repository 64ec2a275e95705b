apiVersion: shop.example.com/v1
kind: Menu
metadata:
  name: lunch
spec:
  dishes: {{ toJson .Values.dishes }}
