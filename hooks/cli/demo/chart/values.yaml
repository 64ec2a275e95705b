image: registry.example/web
dishes: [soup]
