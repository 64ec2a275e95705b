# Written by `python -m tools.overlays --write` from the chart: do not edit.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - compositecontrollers.yaml
patches:
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-hooks
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - vpcpeeringroutes
            - vpcpeerings
            - vpnroutes
            - vpntunnels
          verbs:
            - get
            - list
            - patch
            - delete
            - adopt
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - apiextensions.k8s.io
          resourceNames:
            - vpcpeeringroutes.arubacloud.com
            - vpcpeerings.arubacloud.com
            - vpnroutes.arubacloud.com
            - vpntunnels.arubacloud.com
          resources:
            - customresourcedefinitions
          verbs:
            - get
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-metacontroller
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - vpcpeeringroutes
            - vpcpeerings
            - vpnroutes
            - vpntunnels
          verbs:
            - get
            - list
            - watch
            - update
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - vpcpeeringroutes/status
            - vpcpeerings/status
            - vpnroutes/status
            - vpntunnels/status
          verbs:
            - update
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-edit
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - vpcpeeringroutes
            - vpcpeerings
            - vpnroutes
            - vpntunnels
            - vpcpeeringroutes/status
            - vpcpeerings/status
            - vpnroutes/status
            - vpntunnels/status
          verbs:
            - get
            - list
            - watch
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - vpcpeeringroutes
            - vpcpeerings
            - vpnroutes
            - vpntunnels
          verbs:
            - create
            - update
            - patch
            - delete
            - deletecollection
  - target:
      kind: ClusterRole
      name: aruba-cloud-operator-view
    patch: |
      - op: add
        path: /rules/-
        value:
          apiGroups:
            - arubacloud.com
          resources:
            - vpcpeeringroutes
            - vpcpeerings
            - vpnroutes
            - vpntunnels
            - vpcpeeringroutes/status
            - vpcpeerings/status
            - vpnroutes/status
            - vpntunnels/status
          verbs:
            - get
            - list
            - watch
  - target:
      kind: ValidatingAdmissionPolicy
      name: deletion-protection.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeeringroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeerings
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpnroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpntunnels
  - target:
      kind: ValidatingAdmissionPolicy
      name: in-use.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeeringroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeerings
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpnroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpntunnels
  - target:
      kind: ValidatingAdmissionPolicy
      name: cascade-orphan.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeeringroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeerings
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpnroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpntunnels
  - target:
      kind: ValidatingAdmissionPolicy
      name: names.arubacloud.com
    patch: |
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeeringroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpcpeerings
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpnroutes
      - op: add
        path: /spec/matchConstraints/resourceRules/0/resources/-
        value: vpntunnels
      - op: replace
        path: /spec/validations/0/expression
        value: variables.adopts || variables.objectName == variables.oldObjectName || object.kind in ["DBaaSDatabase","DBaaSGrant","DBaaSRestore","DBaaSUser"]
          || variables.objectName.matches('^[A-Za-z0-9][A-Za-z0-9-]{2,48}[A-Za-z0-9]$')
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute","VPNRoute"]) || !(variables.specs.map(self, has(self.localCIDR) &&
            !self.localCIDR.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.localCIDR is not an IPv4 range such as 10.20.1.0/24:
            it needs four numbers up to 255 and a prefix length up to 32"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute","VPNRoute"]) || !(variables.specs.map(self, has(self.localCIDR) &&
            self.localCIDR.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$'')
            && !self.localCIDR.matches(''^(10[.].*/(0?[89]|[1-3].)|172[.](1[6-9]|2.|3[01])[.].*/(1[2-9]|[23].)|192[.]168[.].*/(1[6-9]|[23].))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.localCIDR is not inside 10.0.0.0/8, 172.16.0.0/12
            or 192.168.0.0/16"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute","VPNRoute"]) || !(variables.specs.map(self, has(self.localCIDR) &&
            self.localCIDR.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$'')
            && [self.localCIDR.split(''/'')[0].split(''.'')].map(o, ((int(o[0]) * 256 + int(o[1])) * 256 + int(o[2])) * 256 +
            int(o[3]))[0] % [4294967296, 2147483648, 1073741824, 536870912, 268435456, 134217728, 67108864, 33554432, 16777216,
            8388608, 4194304, 2097152, 1048576, 524288, 262144, 131072, 65536, 32768, 16384, 8192, 4096, 2048, 1024, 512, 256,
            128, 64, 32, 16, 8, 4, 2, 1][int(self.localCIDR.split(''/'')[1])] != 0) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.localCIDR must begin with the first address of
            its range, as in 10.20.1.0/24"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute","VPNRoute"]) || !(variables.specs.map(self, has(self.remoteCIDR) &&
            !self.remoteCIDR.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.remoteCIDR is not an IPv4 range such as 10.20.1.0/24:
            it needs four numbers up to 255 and a prefix length up to 32"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute"]) || !(variables.specs.map(self, has(self.remoteCIDR) && self.remoteCIDR.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$'')
            && !self.remoteCIDR.matches(''^(10[.].*/(0?[89]|[1-3].)|172[.](1[6-9]|2.|3[01])[.].*/(1[2-9]|[23].)|192[.]168[.].*/(1[6-9]|[23].))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.remoteCIDR is not inside 10.0.0.0/8, 172.16.0.0/12
            or 192.168.0.0/16"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute","VPNRoute"]) || !(variables.specs.map(self, has(self.remoteCIDR) &&
            self.remoteCIDR.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$'')
            && [self.remoteCIDR.split(''/'')[0].split(''.'')].map(o, ((int(o[0]) * 256 + int(o[1])) * 256 + int(o[2])) * 256 +
            int(o[3]))[0] % [4294967296, 2147483648, 1073741824, 536870912, 268435456, 134217728, 67108864, 33554432, 16777216,
            8388608, 4194304, 2097152, 1048576, 524288, 262144, 131072, 65536, 32768, 16384, 8192, 4096, 2048, 1024, 512, 256,
            128, 64, 32, 16, 8, 4, 2, 1][int(self.remoteCIDR.split(''/'')[1])] != 0) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.remoteCIDR must begin with the first address
            of its range, as in 10.20.1.0/24"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute","VPCPeering","VPNRoute","VPNTunnel"]) || !(variables.specs.map(self,
            has(self.projectReference) && [self.projectReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$'')))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.projectReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute"]) || !(variables.specs.map(self, has(self.peeringReference) && [self.peeringReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.peeringReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute"]) || !(variables.specs.map(self, has(self.vpcReference) && [self.vpcReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.vpcReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute"]) || !(variables.specs.map(self, has(self.localSubnetReference) &&
            [self.localSubnetReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.localSubnetReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeeringRoute"]) || !(variables.specs.map(self, has(self.remoteSubnetReference) &&
            [self.remoteSubnetReference].exists(one, !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true],
            [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.remoteSubnetReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeering"]) || !(variables.specs.map(self, self.vpcReference == self.remoteVpcReference)
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.remoteVpcReference names the same VPC as spec.vpcReference:
            refer to a different VPC"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeering","VPNTunnel"]) || !(variables.specs.map(self, has(self.vpcReference) && [self.vpcReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.vpcReference needs the name of an object: lowercase
            letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPCPeering"]) || !(variables.specs.map(self, has(self.remoteVpcReference) && [self.remoteVpcReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.remoteVpcReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNRoute"]) || !(variables.specs.map(self, has(self.tunnelReference) && [self.tunnelReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.tunnelReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNRoute"]) || !(variables.specs.map(self, has(self.subnetReference) && [self.subnetReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?|)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.subnetReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.cidr) && !self.cidr.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.cidr is not an IPv4 range such as 10.20.1.0/24:
            it needs four numbers up to 255 and a prefix length up to 32"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.cidr) && self.cidr.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$'')
            && !self.cidr.matches(''^(10[.].*/(0?[89]|[1-3].)|172[.](1[6-9]|2.|3[01])[.].*/(1[2-9]|[23].)|192[.]168[.].*/(1[6-9]|[23].))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.cidr is not inside 10.0.0.0/8, 172.16.0.0/12
            or 192.168.0.0/16"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.cidr) && self.cidr.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])/(3[0-2]|[0-2]?[0-9]))$'')
            && [self.cidr.split(''/'')[0].split(''.'')].map(o, ((int(o[0]) * 256 + int(o[1])) * 256 + int(o[2])) * 256 + int(o[3]))[0]
            % [4294967296, 2147483648, 1073741824, 536870912, 268435456, 134217728, 67108864, 33554432, 16777216, 8388608, 4194304,
            2097152, 1048576, 524288, 262144, 131072, 65536, 32768, 16384, 8192, 4096, 2048, 1024, 512, 256, 128, 64, 32, 16,
            8, 4, 2, 1][int(self.cidr.split(''/'')[1])] != 0) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.cidr must begin with the first address of its
            range, as in 10.20.1.0/24"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, !self.peerAddress.matches(''^(((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])[.]){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.peerAddress must be an IPv4 address such as 203.0.113.1,
            not a name or a range"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.ike) && has(self.ike.encryption)
            && !self.ike.encryption.matches(''^(aes(128|192|256)(ctr|gmac|[cg]cm(64|96|128))?|camellia(128|192|256)(ctr|ccm(64|96|128))?|(blowfish|serpent|twofish)(128|192|256)|3des|cast128|chacha20poly1305)$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.ike.encryption must be a cipher in lower case,
            such as aes256 or aes256gcm128"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.ike) && has(self.ike.hash) && !self.ike.hash.matches(''^(md5(_128)?|sha1(_160)?|sha256(_96)?|sha384|sha512|aesxcbc|aescmac|aes(128|192|256)gmac)$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.ike.hash must be a hash in lower case, such as
            sha256 or sha512"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.ike) && has(self.ike.dhGroup) &&
            !self.ike.dhGroup.matches(''^((1|2|5|1[4-9]|2[0-9]|3[0-2]))$'')) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.ike.dhGroup must be only the number of a group:
            1, 2, 5, or 14 to 32"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.esp) && has(self.esp.encryption)
            && !self.esp.encryption.matches(''^(aes(128|192|256)(ctr|gmac|[cg]cm(64|96|128))?|camellia(128|192|256)(ctr|ccm(64|96|128))?|(blowfish|serpent|twofish)(128|192|256)|3des|cast128|chacha20poly1305)$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.esp.encryption must be a cipher in lower case,
            such as aes256 or aes256gcm128"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.esp) && has(self.esp.hash) && !self.esp.hash.matches(''^(md5(_128)?|sha1(_160)?|sha256(_96)?|sha384|sha512|aesxcbc|aescmac|aes(128|192|256)gmac)$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.esp.hash must be a hash in lower case, such as
            sha256 or sha512"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.esp) && has(self.esp.pfs) && !self.esp.pfs.matches(''^(enable|disable|dh-group(1|2|5|1[4-9]|2[0-9]|3[0-2]))$''))
            in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.esp.pfs must be enable, disable, or a group such
            as dh-group14"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, !has(self.psk.secretFrom)) in [[true], [true,
            false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.psk.secretFrom must name a Secret of the type
            arubacloud.com/password"'
      - op: add
        path: /spec/validations/-
        value:
          expression: '!(object.kind in ["VPNTunnel"]) || !(variables.specs.map(self, has(self.elasticIPReference) && [self.elasticIPReference].exists(one,
            !one.name.matches(''^([a-z0-9]([-a-z0-9.]*[a-z0-9])?)$''))) in [[true], [true, false]])'
          messageExpression: 'object.kind + " " + object.metadata.name + ": spec.elasticIPReference needs the name of an object:
            lowercase letters, digits, hyphens and dots"'
replacements:
  - source:
      kind: CompositeController
      name: vpcpeeringroutes.arubacloud.com
      fieldPath: metadata.annotations.kind-group
    targets:
      - select:
          kind: Deployment
          labelSelector: app.kubernetes.io/name=aruba-cloud-operator
        fieldPaths:
          - spec.template.spec.containers.0.env.[name=ARUBA_KIND_GROUPS].value
        options:
          create: true
          delimiter: ','
          index: 99
