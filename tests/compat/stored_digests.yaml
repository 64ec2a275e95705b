# Specs as users have stored them, with the digests that the operators have computed. See test_stored_digests.py.
# Do not add a new field to an entry, because the entry stands for an object from before that field.
# For a new kind or nested object, add an entry with only a spec. The test then prints the digests.

Backup:
  - spec: {volumeReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: acfd615de5cb}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], volumeReference: {name: a},
      type: Full, retentionDays: 30, projectReference: {name: a}}
    digests: {appliedSpec: '573936221406'}

BlockStorage:
  - spec: {sizeGB: 20, projectReference: {name: a}}
    digests: {appliedSpec: 5a74ff756b4a}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, zone: ITBG-1, tags: [shop], sizeGB: 40,
      billingPeriod: Hour, type: Performance, bootable: true, image: LU24-001, projectReference: {
        name: a}}
    digests: {appliedSpec: b68c4ef4caaf}

CloudServer:
  - spec: {flavorName: CSO2A4, vpcReference: {name: a}, subnetReferences: [{name: a}], securityGroupReferences: [
        {name: a}], keyPairReference: {name: a}, bootVolumeReference: {name: a}, projectReference: {
        name: a}}
    digests: {appliedSpec: c0dc3a71566e}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, zone: ITBG-1, tags: [shop], flavorName: CSO2A4,
      resizePolicy: Refuse, rebuildPolicy: Refuse, vpcReference: {name: a}, subnetReferences: [
        {name: a}], securityGroupReferences: [{name: a}], keyPairReference: {name: a},
      bootVolumeReference: {name: a}, dataVolumeReferences: [{name: a}], userData: '#cloud-config
    
        packages: [nginx]
    
        ', elasticIPReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: 9ba2f879e48a, builtFrom.userData: cb596b243ea2}
  - spec: {flavorName: CSO2A4, vpcReference: {name: a}, subnetReferences: [{name: a}], securityGroupReferences: [
        {name: a}], keyPairReference: {name: a}, bootVolumeReference: {name: a}, projectReference: {
        name: a}, userDataFrom: {secretKeyRef: {name: init, key: user-data}}}
    digests: {appliedSpec: c0dc3a71566e, builtFrom.userDataFrom.secretKeyRef: 69162ec167f6}
  - spec: {flavorName: CSO2A4, vpcReference: {name: a}, subnetReferences: [{name: a}], securityGroupReferences: [
        {name: a}], bootVolumeReference: {name: a}, userData: '${A}', userDataRevision: '2',
      userDataVariables: {A: {secretKeyRef: {name: login, key: a}, encoding: base64}, B: {elasticIPReference: {name: a}}}}
    digests: {appliedSpec: c0dc3a71566e, builtFrom.userData: 8c6a481f90c4, builtFrom.userDataVariables: 6afcf267e36a,
      builtFrom.userDataRevision: cc11310c456c}

ContainerRegistry:
  - spec: {adminUsername: keeper, vpcReference: {name: a}, subnetReference: {name: a}, securityGroupReference: {
        name: a}, elasticIPReference: {name: a}, volumeReference: {name: a}, projectReference: {
        name: a}}
    digests: {appliedSpec: 53a79d32b616}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], size: Small, billingPeriod: Hour,
      adminUsername: keeper, vpcReference: {name: a}, subnetReference: {name: a}, securityGroupReference: {
        name: a}, elasticIPReference: {name: a}, volumeReference: {name: a}, projectReference: {
        name: a}}
    digests: {appliedSpec: 5b3d97d3cfc9}

DBaaS:
  - spec: {engine: mysql-8.0, flavorName: DBO2A4, vpcReference: {name: a}, subnetReference: {
        name: a}, securityGroupReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: 17faa0e52bb9}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, zone: ITBG-1, tags: [shop], sizeGB: 40,
      autoscaling: {freeGB: 2, stepGB: 5}, billingPeriod: Hour, elasticIPReference: {
        name: a}, engine: mysql-8.0, flavorName: DBO2A4, vpcReference: {name: a}, subnetReference: {
        name: a}, securityGroupReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: f42cde090b39}

DBaaSBackup:
  - spec: {databaseReference: {name: a}}
    digests: {appliedSpec: 46792dda8300}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, zone: ITBG-1, tags: [shop], databaseReference: {
        name: a}, dbaasReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: f912c39c9d0f}

DBaaSDatabase:
  - spec: {dbaasReference: {name: a}, name: shop}
    digests: {appliedSpec: 45eb53e244ad}
  - spec: {tenant: ARU-000001, projectReference: {name: a}, dbaasReference: {name: a}, name: shop}
    digests: {appliedSpec: 45eb53e244ad}

DBaaSGrant:
  - spec: {databaseReference: {name: a}, userReference: {name: a}}
    digests: {appliedSpec: 3ca390b0386f}
  - spec: {tenant: ARU-000001, projectReference: {name: a}, dbaasReference: {name: a}, databaseReference: {
        name: a}, userReference: {name: a}, role: liteadmin, connectionSecret: {name: shop-database}}
    digests: {appliedSpec: 3ca390b0386f}

DBaaSRestore:
  - spec: {backupReference: {name: a}, databaseReference: {name: a}}
    digests: {appliedSpec: 44136fa355b3}
  - spec: {tenant: ARU-000001, projectReference: {name: a}, dbaasReference: {name: a}, backupReference: {
        name: a}, databaseReference: {name: a}}
    digests: {appliedSpec: 44136fa355b3}

DBaaSUser:
  - spec: {dbaasReference: {name: a}, username: shop, passwordFrom: {secretKeyRef: {name: shop-password,
          key: password}}}
    digests: {appliedSpec: dc0425d44b3a}
  - spec: {tenant: ARU-000001, projectReference: {name: a}, dbaasReference: {name: a}, username: shop,
      passwordFrom: {secretKeyRef: {name: shop-password, key: password}}}
    digests: {appliedSpec: dc0425d44b3a}

ElasticIP:
  - spec: {projectReference: {name: a}}
    digests: {appliedSpec: c6d899b79620}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], billingPeriod: Hour, projectReference: {
        name: a}}
    digests: {appliedSpec: fa5fd1b46889}

KMIP:
  - spec: {kmsReference: {name: a}}
    digests: {appliedSpec: 44136fa355b3}
  - spec: {tenant: ARU-000001, projectReference: {name: a}, kmsReference: {name: a}, connectionSecret: {
        name: shop-kmip}}
    digests: {appliedSpec: 44136fa355b3}

KMS:
  - spec: {projectReference: {name: a}}
    digests: {appliedSpec: c6d899b79620}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], billingPeriod: Hour, projectReference: {
        name: a}}
    digests: {appliedSpec: fa5fd1b46889}

KMSKey:
  - spec: {kmsReference: {name: a}, algorithm: Aes}
    digests: {appliedSpec: 9b0d7c690fd3}
  - spec: {tenant: ARU-000001, projectReference: {name: a}, kmsReference: {name: a}, algorithm: Aes}
    digests: {appliedSpec: 9b0d7c690fd3}

KaaS:
  - spec: {kubernetesVersion: 1.33.2, vpcReference: {name: a}, subnetReference: {name: a}, nodeCIDR: 172.16.0.0/24,
      nodePools: [{name: main, flavorName: K2A4, zone: ITBG-1, nodes: 2}], projectReference: {
        name: a}}
    digests: {appliedSpec: 182e46142ca8}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], kubernetesVersion: 1.33.2,
      vpcReference: {name: a}, subnetReference: {name: a}, nodeCIDR: 172.16.0.0/24, nodePools: [
        {name: main, flavorName: K2A4, zone: ITBG-1, nodes: 2}, {name: jobs, flavorName: K2A4,
          zone: ITBG-2, nodes: 2, autoscaling: {min: 1, max: 5}}], projectReference: {
        name: a}, podCIDR: 10.244.0.0/16, highAvailability: true, maxStorageGB: 200, apiServer: {
        allowedCIDRs: [203.0.113.0/24], private: false}, billingPeriod: Hour, deleteLoadBalancerIPs: false,
      connectionSecret: {name: shop-kubeconfig}}
    digests: {appliedSpec: 90365ca93f72}

KeyPair:
  - spec: {value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE
        ops, projectReference: {name: a}}
    digests: {appliedSpec: c7504d938b1b}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], value: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLEEXAMPLE
        ops, projectReference: {name: a}}
    digests: {appliedSpec: d35baf4c5f3d}

Project:
  - spec: {tenant: ARU-000001}
    digests: {appliedSpec: 87dbf3bc7547}
  - spec: {tenant: ARU-000001, description: 'Web shop, production', tags: [shop, production]}
    digests: {appliedSpec: a7bacd68a612}

ScheduledJob:
  - spec: {serverReference: {name: a}, action: PowerOff, cron: 0 20 * * *, until: '2099-12-31T00:00:00Z'}
    digests: {appliedSpec: f1bd9f946532, requested: '748626514034'}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], serverReference: {name: a},
      action: PowerOff, cron: 0 20 * * *, until: '2099-12-31T00:00:00Z', enabled: true,
      projectReference: {name: a}}
    digests: {appliedSpec: 0ecb3cb061d5, requested: '748626514034'}

SecurityGroup:
  - spec: {vpcReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: efc3b6e4b089}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], vpcReference: {name: a},
      projectReference: {name: a}}
    digests: {appliedSpec: 57f542efd378}

SecurityRule:
  - spec: {protocol: TCP, port: '443', direction: Ingress, target: {type: Ip, value: 0.0.0.0/0},
      securityGroupReference: {name: a}, vpcReference: {name: a}, projectReference: {
        name: a}}
    digests: {appliedSpec: 5222ed56a2b5, requested: 2c02d66a3b3d}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], protocol: TCP, port: 8000-8100,
      direction: Ingress, target: {type: Ip, value: 10.20.0.0/16}, securityGroupReference: {
        name: a}, vpcReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: 029a643221c7, requested: 4256a5f20b59}

Snapshot:
  - spec: {volumeReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: 56af523f5658}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], volumeReference: {name: a},
      projectReference: {name: a}}
    digests: {appliedSpec: 084b61884d1e}

Subnet:
  - spec: {cidr: 10.20.1.0/24, vpcReference: {name: a}, projectReference: {name: a}}
    digests: {appliedSpec: aa160b826c3a}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, type: Advanced, cidr: 10.20.1.0/24, dhcp: {
        enabled: true, range: {start: 10.20.1.10, count: 100}, routes: [{address: 10.20.1.128/25,
            gateway: 10.20.1.2}], dns: [10.20.1.53]}, tags: [shop], vpcReference: {name: a},
      projectReference: {name: a}}
    digests: {appliedSpec: 0040dd9adac3}

VPC:
  - spec: {projectReference: {name: a}}
    digests: {appliedSpec: efc3b6e4b089}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], projectReference: {name: a}}
    digests: {appliedSpec: 57f542efd378}

VPCPeering:
  - spec: {vpcReference: {name: a}, remoteVpcReference: {name: a}}
    digests: {appliedSpec: 99e3248daad7}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], projectReference: {name: a},
      vpcReference: {name: a}, remoteVpcReference: {name: a}}
    digests: {appliedSpec: 8992803b3e28}

VPCPeeringRoute:
  - spec: {peeringReference: {name: a}, localSubnetReference: {name: a}, remoteSubnetReference: {
        name: a}}
    digests: {appliedSpec: c9d2137a3bb9}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], projectReference: {name: a},
      vpcReference: {name: a}, peeringReference: {name: a}, localSubnetReference: {name: a},
      remoteSubnetReference: {name: a}, billingPeriod: Hour}
    digests: {appliedSpec: 4b3d3a65beb9}

VPNRoute:
  - spec: {tunnelReference: {name: a}, subnetReference: {name: a}, remoteCIDR: 192.168.129.0/24}
    digests: {appliedSpec: f843d38cc09d}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], projectReference: {name: a},
      tunnelReference: {name: a}, subnetReference: {name: a}, remoteCIDR: 192.168.129.0/24}
    digests: {appliedSpec: b6d86818291f}

VPNTunnel:
  - spec: {vpcReference: {name: a}, elasticIPReference: {name: a}, cidr: 10.20.255.0/24, peerAddress: 203.0.113.1,
      psk: {cloudSite: cloud, onPremSite: office, secretFrom: {secretKeyRef: {name: shop-vpn,
            key: password}}}}
    digests: {appliedSpec: 85ff57cbd761}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], projectReference: {name: a},
      vpcReference: {name: a}, elasticIPReference: {name: a}, cidr: 10.20.255.0/24, peerAddress: 203.0.113.1,
      psk: {cloudSite: cloud, onPremSite: office, secretFrom: {secretKeyRef: {name: shop-vpn,
            key: password}}}, ike: {dhGroup: '19'}, esp: {pfs: dh-group19}, billingPeriod: Hour}
    digests: {appliedSpec: 722854c713c4}

VolumeRestore:
  - spec: {backupReference: {name: a}, volumeReference: {name: a}}
    digests: {appliedSpec: 56af523f5658}
  - spec: {tenant: ARU-000001, region: ITBG-Bergamo, tags: [shop], projectReference: {name: a},
      backupReference: {name: a}, volumeReference: {name: a}}
    digests: {appliedSpec: 084b61884d1e}

Component:
  - spec: {}
    digests: {operation: 189953e5c4bb0b66716377e0aa3c7af602fe56a7cc6a20e83f5c2cb889a561de}
  - spec: {values: {replicas: 2}, postBuild: {substitute: {stage: test}, substituteFrom: [{
            name: a}], patches: [{patch: '- {op: add, path: /data, value: {}}', target: {
              kind: ConfigMap}}], images: [{name: app, newTag: v2}], commonMetadata: {
          labels: {team: blue}}, syntax: Flux}}
    digests: {operation: 2a0191ee7333741dee78891cd178ea5b47c88adfc3cabff3ef652a0cf0878485}
  - spec: {postBuild: {substituteFrom: [{name: a, items: [{key: host, as: HOST}]}]}}
    digests: {operation: 189953e5c4bb0b66716377e0aa3c7af602fe56a7cc6a20e83f5c2cb889a561de}
