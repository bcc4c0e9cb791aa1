"""The pages that lead to an experiment."""


def steps(office):
    admin = office.admin
    admin.go("/settings/experiments").sees("Start an experiment").check("experiments")
    admin.go("/settings/experiments/new?varies=wording").sees("Another subject").check("experiment-new")
