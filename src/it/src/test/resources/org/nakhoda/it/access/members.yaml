# The roles of the teams' members.
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: view, namespace: team-a}
roleRef: {kind: ClusterRole, name: view}
subjects: [{kind: User, name: view-user}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: edit, namespace: team-a}
roleRef: {kind: ClusterRole, name: edit}
subjects: [{kind: User, name: edit-user}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: admin, namespace: team-a}
roleRef: {kind: ClusterRole, name: admin}
subjects: [{kind: User, name: admin-user}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: edit, namespace: team-b}
roleRef: {kind: ClusterRole, name: edit}
subjects: [{kind: Group, name: 'sso:team-b'}]
